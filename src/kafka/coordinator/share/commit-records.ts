import type { CoordinatorRuntime } from '../runtime/coordinator-runtime.ts';
import type { CoordinatorShard } from '../runtime/coordinator-type.ts';
import { shareError } from './share-state.ts';

/** Returns the shard for a key. Throws GroupError if this broker cannot serve it. */
export function shardOf<Shard extends CoordinatorShard<LogRecord>, LogRecord, Config>(
  runtime: CoordinatorRuntime<Shard, LogRecord, Config>,
  key: string,
): Shard {
  const shard = runtime.shardFor(key);
  if (shard.kind === 'refusal') throw shareError(shard.errorCode);
  return shard;
}

/** Appends and replays records at once. Resolves when they are committed. Rejects with GroupError. */
export function commitRecords<Shard extends CoordinatorShard<LogRecord>, LogRecord, Config>(
  runtime: CoordinatorRuntime<Shard, LogRecord, Config>,
  key: string,
  records: readonly NoInfer<LogRecord>[],
): Promise<void> {
  return new Promise((resolve, reject) => {
    shardOf(runtime, key);
    runtime.decide(key, (decision) => {
      for (const record of records) decision.write(record);
      decision.onAppended((code) => (code === 'NONE' ? resolve() : reject(shareError(code))));
    });
  });
}
