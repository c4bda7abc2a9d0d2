import type { VNode } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import {
  type Comparison,
  compareRuns,
  isComplete,
  runBefore,
} from '../../../../course/model/perf/compare-runs.ts';
import { perfSettings } from '../../../../course/model/perf-settings.ts';
import { ignoresProperty } from '../../../../lab/runtime/ignored-properties.ts';
import { Button } from '../../../../ui/controls/button.tsx';
import { fill } from '../../../../ui/translate.ts';
import { formatNumber, formatShare, text } from './format.ts';
import { idOf, type ListedRun, type RunList } from './run-list.ts';

interface Row {
  readonly runs: RunList;
  readonly run: ListedRun;
  /** With the previous run. */
  readonly comparison: Comparison | undefined;
}

export function RunTable({ runs }: { readonly runs: RunList }): VNode {
  const all = runs.all.value;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.scrollTo(0, box.current.scrollHeight), [idOf(all.at(-1))]);
  const compare = (run: ListedRun) => {
    const before = runBefore(run, all);
    return before && compareRuns(before, run, all);
  };
  const comparisons = useMemo(() => all.map(compare), [all.map(idOf).join()]);
  const numbers = [text.rate, text.difference, 'MB/s', 'p50 ms', 'p99 ms', text.overlay];
  return (
    <div class="perf-runs" ref={box}>
      <table aria-label={text.runs}>
        <thead>
          <tr>
            {[text.run, text.change, ...numbers].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {all.map((run, index) => (
            <RunRow key={idOf(run)} runs={runs} run={run} comparison={comparisons[index]} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function RunRow(row: Row): VNode {
  const { runs, run, comparison } = row;
  const number = runs.numberOf(run);
  const isSelected = run === runs.selected;
  const rateMax = Math.max(1, ...runs.all.value.map((each) => each.recordsPerSecond));
  const tags = [
    run.kind === 'consumer' && text.clients.consumer,
    run.state && text.states[run.state],
  ];
  const select = () => runs.select(run);
  return (
    <tr class={isSelected ? 'is-selected' : undefined} onClick={select}>
      <th scope="row">
        <Button
          aria-label={fill(text.runNumber, { number })}
          aria-pressed={isSelected}
          onClick={select}
        >
          {number}
        </Button>{' '}
        {tags.filter(Boolean).join(' · ')}
      </th>
      <td class="perf-changes" title={run.command}>
        <Changes {...row} />
      </td>
      <td class="perf-rate" style={{ '--share': run.recordsPerSecond / rateMax }}>
        {formatNumber(run.recordsPerSecond)}
      </td>
      <td>{comparison && isComplete(run) && <Difference {...comparison} />}</td>
      <td>{formatNumber(run.megabytesPerSecond)}</td>
      <td>{formatNumber(run.latencyMs?.p50)}</td>
      <td>{formatNumber(run.latencyMs?.p99)}</td>
      <td>
        <input
          type="checkbox"
          aria-label={fill(text.overlayRun, { number })}
          disabled={isSelected}
          checked={run === runs.overlay}
          onClick={(event) => event.stopPropagation()}
          onChange={() => runs.toggleOverlay(run)}
        />
      </td>
    </tr>
  );
}

function Changes({ run, comparison }: Row): VNode {
  if (run.command === '') return <span>{text.noCommand}</span>;
  if (comparison?.changes.length === 0) return <span>{text.repeat}</span>;
  const own = Object.entries(perfSettings(run.command));
  const changes = comparison?.changes ?? own.map(([name, to]) => ({ name, from: undefined, to }));
  return (
    <>
      {!comparison && <span>{text.baseline}</span>}
      {changes.map(({ name, from = text.unset, to = text.unset }) => (
        <code key={name}>
          {name} {comparison && `${from} → `}
          <b>{to}</b>
          {isIgnored(name, run) && ` (${text.unknownSetting})`}
        </code>
      ))}
    </>
  );
}

/** A pasted run may come from a Kafka that knows more settings. */
function isIgnored(name: string, { command, state }: ListedRun): boolean {
  return state !== 'pasted' && ignoresProperty(command, name);
}

function Difference({ difference, isWithinSpread, isUnconfirmed }: Comparison): VNode | null {
  if (!Number.isFinite(difference)) return null;
  const percent = `${difference < 0 ? '−' : '+'}${formatShare(Math.abs(difference))}`;
  // Noise does not double a rate.
  if (1 <= difference && !isWithinSpread) return <span>{`×${formatNumber(difference + 1)}`}</span>;
  if (isUnconfirmed && -0.5 < difference)
    return (
      <abbr title={text.unconfirmedHint}>
        {percent} {text.unconfirmed}
      </abbr>
    );
  if (!isWithinSpread) return <span>{percent}</span>;
  return (
    <abbr title={text.withinSpreadHint}>
      {percent} {text.withinSpread}
    </abbr>
  );
}
