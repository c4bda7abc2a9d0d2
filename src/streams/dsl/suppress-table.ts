import { StreamsException, TopologyException } from '../records/exceptions.ts';
import { Record } from '../records/record.ts';
import type { Serde } from '../records/serde.ts';
import { synchronousSerde } from '../records/synchronous-serde.ts';
import type { Windowed } from '../records/windowed.ts';
import type { BufferedChange } from '../state/buffer-value.ts';
import type { JoinedStore } from '../state/flushing-store.ts';
import { ValueAndTimestamp } from '../state/key-value-store.ts';
import type { Progress } from '../state/state-store.ts';
import {
  type BufferSize,
  type SuppressBuffer,
  suppressBufferBuilder,
} from '../state/suppress-buffer.ts';
import type { EngineContext } from '../topology/engine-context.ts';
import type { Processor, ProcessorContext } from '../topology/processor.ts';
import type { KTable } from './api.ts';
import type { GraphBuilder, KTableParts } from './graph-builder.ts';
import type { GraphNode } from './graph-node.ts';
import { applyStoreSettings } from './materialization.ts';
import { processorNode } from './processor-node.ts';
import type { Suppressed } from './suppressed.ts';
import { Change, type TableView, type ValueGetter } from './table-view.ts';

// While an update is forwarded, a lookup of its key finds the latest value. Java finds the previous one.

/** Implements `suppress`: delays a table's changes and forwards only the last one of each key. */
export function suppressTable<K, V>(
  builder: GraphBuilder,
  parts: KTableParts,
  suppressed: Suppressed<K>,
): KTable<K, V> {
  if (parts.view.historyRetentionMs !== undefined)
    throw new TopologyException('suppress() is only supported for non-versioned KTables');
  const { names } = builder;
  const { name: given, limitMs } = suppressed.settings;
  const name = given ?? names.newProcessorName('KTABLE-SUPPRESS-');
  const storeName = given === undefined ? names.newStoreName('KTABLE-SUPPRESS-') : `${given}-store`;
  const waitMs = limitMs ?? graceOf(parts.node);
  parts.view.sendOldValues(true);
  const view = new SuppressedTable(parts, storeName);
  const makeProcessor = () => new SuppressProcessor(view, suppressed.settings, waitMs);
  const newStores = () => [
    applyStoreSettings(suppressBufferBuilder(storeName), suppressed.settings.buffer.limits),
  ];
  const node = builder.add(processorNode(name, makeProcessor, { newStores }), parts.node);
  const { keySerde, valueSerde, sources } = parts;
  return builder.make.table({
    name,
    keySerde,
    valueSerde,
    sources,
    node,
    queryableName: undefined,
    view,
  });
}

/**
 * Returns how long the table's windows accept late records. Throws TopologyException if there are
 * no windows.
 */
function graceOf(node: GraphNode): number {
  if (node.traits.closesAfterMs !== undefined) return node.traits.closesAfterMs;
  const parents = [...node.parents].filter((parent) => parent.name !== 'root');
  if (parents.length === 0) {
    throw new TopologyException(
      `Window close time is only defined for windowed computations. Got [${node.name}].`,
    );
  }
  return Math.max(...parents.map(graceOf));
}

/** A table without its delayed changes. */
class SuppressedTable implements TableView {
  readonly historyRetentionMs = undefined;
  readonly storeName: string;
  readonly #parts: KTableParts;

  constructor(parts: KTableParts, storeName: string) {
    this.#parts = parts;
    this.storeName = storeName;
  }

  storeNames(): readonly string[] {
    return [this.storeName, ...this.#parts.view.storeNames()];
  }

  getter(context: ProcessorContext): ValueGetter {
    const buffer = context.getStateStore<SuppressBuffer>(this.storeName);
    const getParent = this.#parts.view.getter(context);
    const { key, value } = this.serdes(context);
    return (wanted) => {
      const bytes = key.serializer().serialize(this.storeName, wanted) ?? new Uint8Array();
      const held = buffer.get(bytes);
      if (held === undefined) return getParent(wanted);
      const prior = value.deserializer().deserialize(this.storeName, held.priorValue);
      return ValueAndTimestamp.make(prior, -1);
    };
  }

  sendOldValues(isForced: boolean): boolean {
    return this.#parts.view.sendOldValues(isForced);
  }

  serdes(context: ProcessorContext): { key: Serde<unknown>; value: Serde<unknown> } {
    const { keySerde, valueSerde } = this.#parts;
    return {
      key: synchronousSerde(keySerde ?? context.keySerde(), 'suppress'),
      value: synchronousSerde(valueSerde ?? context.valueSerde(), 'suppress'),
    };
  }
}

class SuppressProcessor implements Processor<unknown, unknown> {
  readonly #view: SuppressedTable;
  readonly #settings: Suppressed<unknown>['settings'];
  readonly #waitMs: number;
  #openContext: EngineContext | undefined;
  #openBuffer: SuppressBuffer | undefined;
  #openSerdes: ReturnType<SuppressedTable['serdes']> | undefined;
  #streamTime: Progress = { value: -1 };
  #joined: readonly JoinedStore[] = [];
  /** Two suppressed tables flush each other. Without this flag, the calls would nest once per key. */
  #isFlushingJoined = false;

  constructor(view: SuppressedTable, settings: Suppressed<unknown>['settings'], waitMs: number) {
    this.#view = view;
    this.#settings = settings;
    this.#waitMs = waitMs;
  }

  init(context: ProcessorContext): void {
    this.#openContext = context as EngineContext;
    this.#streamTime = this.#openContext.progress(this.#view.storeName);
    this.#openBuffer = context.getStateStore(this.#view.storeName);
    this.#joined = this.#openContext.joinedStores(this.#view.storeName);
  }

  process(record: Record<unknown, unknown>): void {
    const buffer = this.#openBuffer as SuppressBuffer;
    this.#streamTime.value = Math.max(this.#streamTime.value, record.timestamp());
    this.#hold(record as Record<unknown, Change<unknown>>, buffer);
    if (this.#joined.length === 0 || this.#isFlushingJoined) this.#release(buffer);
    else this.#releaseAfterJoined(buffer);
  }

  /** A joined table must forward its cached update of a key while a lookup still finds our prior value. */
  #releaseAfterJoined(buffer: SuppressBuffer): void {
    const context = this.#openContext as EngineContext;
    const keys = this.#serdes(context).key.deserializer();
    const emitsEarly = this.#settings.buffer.limits.whenFull === 'emit';
    const leaving = buffer.peek(
      (time, rest) => this.#isDue(time) || (emitsEarly && this.#isOver(rest)),
    );
    this.#isFlushingJoined = true;
    for (const bytes of leaving) {
      const key = keys.deserialize(this.#view.storeName, bytes);
      for (const store of this.#joined) context.inTurn(() => store.flushKey(key));
    }
    context.inTurn(() => {
      this.#isFlushingJoined = false;
      this.#release(buffer);
    });
  }

  #isDue(time: number): boolean {
    return time <= this.#streamTime.value - this.#waitMs;
  }

  #isOver({ count, sizeBytes }: BufferSize): boolean {
    const { maxRecords, maxBytes } = this.#settings.buffer.limits;
    return maxRecords < count || maxBytes < sizeBytes;
  }

  #release(buffer: SuppressBuffer): void {
    this.#emit(buffer.take((time) => this.#isDue(time)));
    const { maxRecords, maxBytes, whenFull } = this.#settings.buffer.limits;
    const isOver = () => this.#isOver(buffer);
    if (!isOver()) return;
    if (whenFull === 'emit') this.#emit(buffer.take(isOver));
    else {
      throw new StreamsException(
        `suppress buffer exceeded its max capacity. Currently [${buffer.count}/${maxRecords}] records and [${buffer.sizeBytes}/${maxBytes}] bytes.`,
      );
    }
  }

  #serdes(context: ProcessorContext): ReturnType<SuppressedTable['serdes']> {
    this.#openSerdes ??= this.#view.serdes(context);
    return this.#openSerdes;
  }

  #hold(record: Record<unknown, Change<unknown>>, buffer: SuppressBuffer): void {
    const context = this.#openContext as EngineContext;
    const { key, value } = this.#serdes(context);
    const topic = this.#view.storeName;
    const write = (data: unknown) => value.serializer().serialize(topic, data);
    const { newValue, oldValue } = record.value();
    const isWindowed = this.#settings.limitMs === undefined;
    const windowed = record.key() as Windowed<unknown>;
    const old = write(oldValue);
    buffer.put(key.serializer().serialize(topic, record.key()) ?? new Uint8Array(), {
      time: isWindowed ? windowed.window().end() : record.timestamp(),
      priorValue: old,
      oldValue: old,
      newValue: write(newValue),
      context: context.recordContextOf(record),
    });
  }

  #emit(taken: Iterable<{ readonly key: Uint8Array; readonly change: BufferedChange }>): void {
    const context = this.#openContext as EngineContext;
    const { key: keySerde, value } = this.#serdes(context);
    const topic = this.#view.storeName;
    const read = (bytes: Uint8Array | null) => value.deserializer().deserialize(topic, bytes);
    const isFinal = this.#settings.limitMs === undefined;
    for (const { key, change } of taken) {
      // A window that has no value at its end has no final result.
      if (change.newValue === null && isFinal) continue;
      const { timestamp, headers } = change.context;
      const forwarded = new Change(read(change.newValue), read(change.oldValue));
      const ownKey = keySerde.deserializer().deserialize(topic, key);
      context.forward(new Record(ownKey, forwarded, timestamp, headers));
    }
  }
}
