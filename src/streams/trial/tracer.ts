import { murmur2 } from '../../kafka/protocol/murmur2.ts';
import { placeIn } from '../observer/node-places.ts';
import { entriesOf } from '../observer/observe-tasks.ts';
import { shownValue } from '../observer/shown-text.ts';
import type { StateStore } from '../state/state-store.ts';
import type { Edge } from '../tasks/node-context.ts';
import type { OutputRecord } from '../tasks/record-collector.ts';
import type { StreamTask } from '../tasks/stream-task.ts';
import { PunctuationType } from '../topology/processor.ts';
import {
  type Call,
  type Caused,
  DryRunLimit,
  type Hop,
  type Outline,
  type Output,
  type Shown,
  type Skip,
  type Trace,
  type Update,
} from './dry-run-report.ts';
import { isOwnProcessor } from './outline.ts';
import { type ProcessorWatcher, watchProcessor } from './watch-processor.ts';

/** Of hops, of outputs, and of calls. */
const eventsMax = 20_000;
const charactersMax = 1000;
/** The watcher, an adapter of the context, and the caller. Deeper frames belong to upstream processors. */
const callerFrames = 3;

function shown(key: unknown, value: unknown): Shown {
  return {
    key: key === null ? null : shownValue(key, charactersMax),
    value: shownValue(value, charactersMax),
  };
}

/** Notes what the nodes of a test driver's tasks do. Throws DryRunLimit from within them if that is too much. */
export class Tracer implements ProcessorWatcher {
  cause: Caused = { input: -1 };
  /** The node that has last received a record. */
  node = '';
  /** Of the wall-clock punctuators. */
  readonly intervalsMs: number[] = [];
  readonly #outline: Outline;
  readonly #inSource: (stack: string) => string;
  readonly #hops: Hop[] = [];
  readonly #outputs: Output[] = [];
  readonly #calls: Call[] = [];
  readonly #updates: Update[] = [];
  readonly #skips: Skip[] = [];
  readonly #stores = new Map<string, StateStore>();
  readonly #callers = new Map<string, ReturnType<typeof placeIn>>();

  constructor(outline: Outline, inSource: (stack: string) => string) {
    this.#outline = outline;
    this.#inSource = inSource;
  }

  get trace(): Trace {
    return {
      outline: this.#outline,
      hops: this.#hops,
      outputs: this.#outputs,
      calls: this.#calls,
      updates: this.#updates,
      skips: this.#skips,
      stores: [...this.#stores.keys()],
      entries: [...this.#stores].flatMap(([name, store]) => readEntries(name, store)),
    };
  }

  /** Whether the trace is far from its limit, and quick to show. */
  get isShort(): boolean {
    return this.#hops.length + this.#calls.length < eventsMax / 20;
  }

  watch({ edges, contexts }: StreamTask): void {
    for (const edge of edges) this.#watchEdge(edge);
    for (const [node, context] of contexts) {
      const isSource = !edges.some(({ to }) => to.name === node);
      context.onForward = (record) => {
        // Behind a repartition topic, nothing tells a punctuation's records from the others.
        if (isSource) this.cause = { input: this.cause.input };
        add(this.#outputs, { ...this.cause, node, ...shown(record.key(), record.value()) });
      };
      if (this.#outline.places.some((place) => place.node === node && isOwnProcessor(place)))
        watchProcessor(context, this);
    }
  }

  onCall({ stack = '' }: Error, method: string, key: unknown, value: unknown): void {
    if (!this.#callers.has(stack)) {
      const frames = stack.replace(/^Error.*\n/, '').split('\n', callerFrames);
      this.#callers.set(stack, placeIn(this.#inSource(frames.join('\n'))));
    }
    const caller = this.#callers.get(stack);
    if (caller) add(this.#calls, { ...this.cause, ...caller, method, ...shown(key, value) });
  }

  onStore(name: string, store: StateStore): void {
    this.#stores.set(name, store);
  }

  onSchedule(intervalMs: number, type: PunctuationType): void {
    if (type === PunctuationType.WALL_CLOCK_TIME && !this.intervalsMs.includes(intervalMs))
      this.intervalsMs.push(intervalMs);
  }

  onPunctuation(punctuationMs: number): void {
    this.cause = { input: this.cause.input, punctuationMs };
  }

  /** A sink writes the record that it has just received. Its values are readable whatever the serdes are. */
  noteUpdate({ topic, key: bytes }: OutputRecord): void {
    const { key = null, value = '' } = this.#hops.at(-1) ?? {};
    const keyId = `${bytes && murmur2(bytes)} ${key}`;
    this.#updates.push({ ...this.cause, topic, key, keyId, value });
  }

  noteLog(source: string, message: string): void {
    const [, reason] = /^Skipping record due to ([^.:]+)/.exec(message) ?? [];
    const node = source.replace('org.apache.kafka.streams.', '');
    if (reason !== undefined) this.#skips.push({ ...this.cause, node, reason });
  }

  #watchEdge(edge: Edge): void {
    const { from, to } = edge;
    edge.to = {
      name: to.name,
      process: (record) => {
        add(this.#hops, {
          ...this.cause,
          from,
          to: to.name,
          ...shown(record.key(), record.value()),
        });
        this.node = to.name;
        to.process(record);
      },
    };
  }
}

function add<T>(events: T[], event: T): void {
  if (events.length === eventsMax) throw new DryRunLimit('flood');
  events.push(event);
}

function readEntries(name: string, store: StateStore): readonly Update[] {
  try {
    return Array.from(entriesOf(store) ?? [], ({ key, value }) => {
      const entry = shown(key, value);
      return { input: -1, topic: name, keyId: String(entry.key), ...entry };
    });
  } catch {
    // The program has closed the store, or its serde cannot read. Neither fails the real program.
    return [];
  }
}
