import type { NodePlace } from '../../../../streams/observer/observation.ts';
import type { DescribedNode } from '../../../../streams/topology/topology-description.ts';
import type { Call, Caused, Shown, Trace } from '../../../../streams/trial/dry-run-report.ts';
import { fill } from '../../../../ui/translate.ts';
import type { WorkbenchTexts } from '../../../i18n/en/workbench.ts';
import { withPlainWindow } from '../../panes/topology/node-flow.ts';
import { formatTime } from './input-rows.ts';

type Words = Pick<WorkbenchTexts, 'dryDropped' | 'dryKept' | 'dryNothing' | 'dryNextPunctuation'>;
type Value = Caused & Shown;

export interface RecordNote {
  readonly text: string;
  /** The line drops the record, or a part of it. */
  readonly drops: boolean;
}

/** What one call of the program has made of an input record. */
interface Effect {
  readonly isReached: boolean;
  readonly passed: readonly Value[];
  readonly dropped: readonly string[];
}

const listedMax = 50;

/** Returns by line what the program has made of one input record. */
export function recordNotes(
  trace: Trace,
  path: string,
  input: number,
  words: Words,
): ReadonlyMap<number, RecordNote> {
  // The optimizer adds nodes in `build`, which no line stands for.
  const places = trace.outline.places.filter(
    (place) => place.path === path && place.method !== 'build',
  );
  const notes = new Map<number, RecordNote>();
  for (const [line, ofLine] of Map.groupBy(places, (place) => place.line)) {
    const operators = Map.groupBy(ofLine, ({ column }) => column).values();
    notes.set(
      line,
      noteOf(
        Array.from(operators, (operator) => effectOf(operator, trace, input)),
        words,
      ),
    );
  }
  const calls = trace.calls.filter((call) => call.path === path);
  for (const [line, ofLine] of Map.groupBy(calls, (call) => call.line))
    notes.set(line, { text: textOfCalls(causedBy(input, ofLine), words), drops: false });
  return notes;
}

/** A line may have several operators. The last one that the record has reached has its result. */
function noteOf(effects: readonly Effect[], words: Words): RecordNote {
  const last = effects.findLast(({ isReached }) => isReached);
  const passed = textOfValues(last?.passed ?? [], words);
  const what = listOf(effects.flatMap(({ dropped }) => dropped));
  if (what === '') return { text: passed || (last ? words.dryNothing : ''), drops: false };
  // A long note loses its end, so the drop comes first.
  const kept = passed && ` · ${fill(words.dryKept, { what: passed })}`;
  return { text: fill(words.dryDropped, { what }) + kept, drops: true };
}

/** `places` are the nodes that Kafka Streams has built for one call. */
function effectOf(places: readonly NodePlace[], trace: Trace, input: number): Effect {
  const isOwn = (name: string): boolean => places.some(({ node }) => node === name);
  const isEnd = ({ name, kind, successors }: DescribedNode): boolean =>
    isOwn(name) && kind !== 'sink' && !successors.some(isOwn);
  const ends = trace.outline.subTopologies.flatMap(({ nodes }) =>
    nodes.filter(isEnd).map(({ name }) => name),
  );
  const method = places[0]?.method ?? '';
  const arrived = causedBy(
    input,
    trace.hops.filter(({ from, to }) => isOwn(to) && !isOwn(from)),
  );
  const passed = /^(to|addSink|foreach|print)$/.test(method)
    ? arrived
    : causedBy(
        input,
        trace.outputs.filter(({ node }) => ends.includes(node)),
      );
  const skips = trace.skips.filter((skip) => skip.input === input && isOwn(skip.node));
  const kept = new Set(passed.map(textOf));
  const lost = /^(filter|filterNot|split|branch)$/.test(method)
    ? arrived.map(textOf).filter((text) => !kept.has(text))
    : [];
  return {
    isReached: arrived.length + passed.length > 0,
    passed,
    dropped: [...new Set(skips.map(({ reason }) => reason)), ...lost],
  };
}

/** Returns the values of an input record, with the first punctuation after it. If it has none, its effect may show in a later one. */
function causedBy<T extends Caused>(input: number, all: readonly T[]): readonly T[] {
  const own = all.filter((value) => value.input === input);
  const next = all.find((value) => value.input > input && value.punctuationMs !== undefined);
  const firstMs = own.find(({ punctuationMs }) => punctuationMs !== undefined)?.punctuationMs;
  if (own.length > 0 || next === undefined)
    return own.filter(({ punctuationMs = firstMs }) => punctuationMs === firstMs);
  return all.filter(
    (value) => value.input === next.input && value.punctuationMs === next.punctuationMs,
  );
}

/** Names the methods if a line calls several, as `put(key, get(key) + 1)` does. */
function textOfCalls(calls: readonly Call[], words: Words): string {
  const byMethod = Map.groupBy(calls, ({ method }) => method);
  return Array.from(
    byMethod,
    ([method, own]) => (byMethod.size > 1 ? `${method} ` : '') + textOfValues(own, words),
  ).join(' · ');
}

function textOfValues(values: readonly Value[], words: Words): string {
  return Array.from(
    Map.groupBy(values, ({ punctuationMs }) => punctuationMs),
    ([timeMs, own]) => {
      const list = listOf(own.map(textOf));
      return timeMs === undefined
        ? list
        : `${fill(words.dryNextPunctuation, { time: formatTime(timeMs) })} → ${list}`;
    },
  ).join(' · ');
}

function listOf(texts: readonly string[]): string {
  return texts.slice(0, listedMax).join(', ') + (texts.length > listedMax ? ', …' : '');
}

function textOf({ key, value }: Shown): string {
  return withPlainWindow(`${key === null ? '' : `${key || '""'}: `}${value || '""'}`);
}
