import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { usesScratch } from '../../../../course/model/perf/charted-run.ts';
import { figuresOf, loadOf } from '../../../../course/model/perf/compare-runs.ts';
import {
  bestRowOf,
  type Experiment,
  type Row,
  shownRunOf,
} from '../../../../course/model/perf/experiments.ts';
import { hasFixedRate } from '../../../../course/model/perf/run-settings.ts';
import { Button } from '../../../../ui/controls/button.tsx';
import { fill } from '../../../../ui/translate.ts';
import { causeOf, warningOf } from './cause.ts';
import { toneOf } from './experiment-columns.tsx';
import { formatMegabytes, formatNumber, text } from './format.ts';
import { assignmentOf, nameOf, noteOn } from './setting-labels.ts';

interface Props {
  readonly experiment: Experiment;
  readonly row: Row;
  /** In a task, the cause is a hint that the learner has to ask for. */
  readonly hidesCause?: boolean;
}

interface Headline {
  readonly lead: string;
  readonly evidence?: string | false | undefined;
  readonly tone?: ReturnType<typeof toneOf>;
}

/** Answers the experiment's question for the selected row, and says why. */
export function Verdict({ experiment, row, hidesCause }: Props): VNode {
  const [isAsked, setAsked] = useState(false);
  const run = shownRunOf(row);
  const { lead, evidence, tone } = limitOf(experiment, row) ?? headlineOf(experiment, row);
  const cause = causeOf(run);
  const isHidden = hidesCause && !isAsked && run.diagnosis?.limit !== 'rate';
  const shown = isHidden && cause !== '' ? warningOf(run) : cause;
  const notes = experiment.varied.flatMap((name) => {
    const note = noteOn(name, run, text);
    return note ? fill(text.settingNote, { name: nameOf(name, text), note }) : [];
  });
  return (
    <p class="perf-verdict">
      <b data-tone={tone}>{lead}</b> {[evidence, ...notes, shown].filter(Boolean).join(' ')}{' '}
      {shown !== cause && <Button onClick={() => setAsked(true)}>{text.nameCause}</Button>}
    </p>
  );
}

function headlineOf(experiment: Experiment, row: Row): Headline {
  const run = shownRunOf(row);
  const { steady, state } = run;
  const setting = assignmentOf(experiment, row, text);
  const say = (plain: string, withSetting: string, values = {}): string =>
    fill(setting === '' ? plain : withSetting, { setting, ...values });
  const { recordsPerSecond, megabytesPerSecond, p99 } = figuresOf(row.runs);
  const figures = {
    rate: formatNumber(recordsPerSecond),
    wanted: formatNumber(steady?.rateWanted),
    megabytes: formatMegabytes(megabytesPerSecond),
    p99: formatNumber(p99),
  };
  const load = state === 'running' ? steady?.load : loadOf(row.runs);
  if (state === 'running' && (!steady || load === 'unclear')) return { lead: text.measuring };
  if (run.records === 0) return { lead: text.nothing, evidence: text.nothingWhy, tone: 'bad' };
  if (load === 'keepsUp' || load === 'fallsBehind') {
    const words = text.verdicts[load];
    const evidence = !run.diagnosis?.followerLag && fill(words.evidence, figures);
    return { lead: say(words.plain, words.withSetting), evidence, tone: toneOf(load) };
  }
  if (load === 'unclear')
    return {
      lead: text.unclear,
      evidence: usesScratch(run.command) ? text.unevenWhy : text.unclearWhy,
    };
  const lead =
    run.kind === 'endToEnd'
      ? say(text.latencyResult, text.latencyResultWith, figures)
      : say(text.result, text.resultWith, figures);
  return { lead, evidence: remarkOn(experiment, row) };
}

/** For a run without a fixed rate, or one that was too short to judge it. */
function remarkOn(experiment: Experiment, row: Row): string | undefined {
  const run = shownRunOf(row);
  if (run.state === 'pasted') return run.isPartial ? text.partial : text.notMeasured;
  if (run.process && !run.diagnosis)
    return hasFixedRate(run) ? text.tooShort : text.tooShortForCause;
  const isCompared =
    run.kind !== 'endToEnd' && run.state !== 'running' && experiment.rows.length > 2;
  return isCompared && row === bestRowOf(experiment) && !hasFixedRate(run) ? text.best : undefined;
}

/** For an experiment on the rate: the highest one that the cluster sustains. */
function limitOf({ varied, rows }: Experiment, selected: Row): Headline | undefined {
  if (varied.join() !== 'throughput') return undefined;
  const rateOf = (row: Row): number => shownRunOf(row).steady?.rateWanted ?? 0;
  const peers = rows
    .filter(({ original }) => !original === !selected.original)
    .toSorted((a, b) => rateOf(a) - rateOf(b));
  const missed = peers.find(({ runs }) => loadOf(runs) === 'fallsBehind');
  const kept = peers.findLast(
    (row) => missed && rateOf(row) < rateOf(missed) && loadOf(row.runs) === 'keepsUp',
  );
  if (!missed || !kept || (selected !== kept && selected !== missed)) return undefined;
  return {
    lead: fill(text.sustained, {
      rate: formatNumber(rateOf(kept)),
      p99: formatNumber(figuresOf(kept.runs).p99),
    }),
    evidence: fill(text.notSustained, { rate: formatNumber(rateOf(missed)) }),
  };
}
