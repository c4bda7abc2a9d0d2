import { copyBytes } from '../records/byte-formats.ts';
import { Headers } from '../records/headers.ts';
import { toBytes } from '../state/binary-key.ts';
import type { StoreChange } from '../state/state-store.ts';
import { StoreSerdes } from '../state/store-serdes.ts';
import type { ProcessorGraph } from './processor-graph.ts';
import { type RawRecord, type SourceEntry, unreadable } from './source-queue.ts';
import type { TaskContext } from './task-context.ts';
import type { TopologyPlan } from './task-plan.ts';

/**
 * Turns a record of a table's topic into the format of the table's store. Resolves with undefined if the table has
 * skipped the record. Rejects with StreamsException.
 */
export type Conversion = (record: RawRecord) => Promise<StoreChange | undefined>;

/** Returns the conversions of the stores that are restored from their source topic, but have their own serdes. */
export function sourceConversions(
  { builder }: TopologyPlan,
  graph: ProcessorGraph,
  context: TaskContext,
): ReadonlyMap<string, Conversion> {
  const conversions = new Map<string, Conversion>();
  for (const [name, { source, serdes }] of builder.convertedStores) {
    const entry = graph.sources.get(source);
    if (entry === undefined) continue;
    const store = new StoreSerdes(context, name, serdes);
    conversions.set(name, async (record) => {
      const read = await deserialize(record, context.changelogTopic(name), entry, context);
      if (read === undefined || read.key === null) return undefined;
      const key = toBytes(store.binaryKey(read.key));
      return { key, value: copyBytes(store.valueBytes(read.value)), timestamp: record.timestamp };
    });
  }
  return conversions;
}

/** Resolves with undefined if the record is unreadable, and the application's handler continues. */
async function deserialize(
  raw: RawRecord,
  topic: string,
  source: SourceEntry,
  { id, environment }: TaskContext,
): Promise<{ readonly key: unknown; readonly value: unknown } | undefined> {
  const headers = new Headers(raw.headers);
  let part = 'key';
  try {
    const key = (await source.keyDeserializer.deserialize(topic, raw.key, headers)) ?? null;
    part = 'value';
    return { key, value: await source.valueDeserializer.deserialize(topic, raw.value, headers) };
  } catch (error) {
    const { offset, timestamp, key, value } = raw;
    const record = { topic, partition: id.partition(), offset, timestamp, key, value, headers };
    const context = { taskId: () => id, logger: environment.logger };
    const decision = await environment.settings.deserializationHandler.handle(
      context,
      record,
      error,
    );
    if (decision === 'FAIL') throw unreadable(record, part, error);
    return undefined;
  }
}
