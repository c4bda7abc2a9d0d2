import type { FileSystem } from '../../base/file-system.ts';
import type { Logger } from '../../base/logger.ts';
import { endMarkerOf } from '../../protocol/records/control-records.ts';
import type { RecordBatch } from '../../protocol/records/record-batch.ts';
import { logFileName, offsetOfFileName } from '../log/log-file-names.ts';
import type { LogSegment } from '../log/log-segment.ts';
import { scanBatches } from '../log/segment-reader.ts';
import { CorruptFileError } from '../storage-errors.ts';
import { readProducerSnapshot } from './producer-snapshot.ts';
import { ProducerState } from './producer-state.ts';

export interface ProducerStateSource {
  readonly files: FileSystem;
  readonly logger: Logger;
  readonly folder: string;
  readonly segments: readonly LogSegment[];
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /** The base offset of the first segment whose `.txnindex` must be rebuilt. */
  readonly transactionsFrom?: number | undefined;
}

/**
 * Loads the newest valid snapshot and replays all batches after it. Adds aborted transactions that are missing in a
 * segment's `.txnindex`. Removes snapshots beyond the log's end.
 */
export async function loadProducerState(source: ProducerStateSource): Promise<ProducerState> {
  const producers = new ProducerState();
  const from = await restoreSnapshot(source, producers);
  for (const [i, segment] of source.segments.entries()) {
    const next = source.segments[i + 1];
    if (next !== undefined && next.baseOffset <= from) continue;
    const start = segment.offsetIndex.lookup(from).position;
    for await (const { batch } of scanBatches(segment.log, start, segment.sizeBytes)) {
      if (source.logEndOffset <= batch.baseOffset) return producers;
      if (from <= batch.baseOffset) replay(source, producers, segment, batch);
    }
  }
  return producers;
}

function replay(
  { files, folder }: ProducerStateSource,
  producers: ProducerState,
  segment: LogSegment,
  batch: RecordBatch,
): void {
  const ended = producers.update(batch, batch.isControl ? endMarkerOf(batch) : undefined);
  if (ended?.isCommit !== false) return;
  if (ended.lastOffset <= (segment.transactionIndex?.lastOffset ?? -1)) return;
  const lastStableOffset = producers.stableOffsetAfter(ended);
  segment.openTransactionIndex(files, folder).append({ ...ended, lastStableOffset });
}

/** Loads the newest valid snapshot. Returns its offset, or the log start offset if there is none. */
async function restoreSnapshot(
  source: ProducerStateSource,
  producers: ProducerState,
): Promise<number> {
  const { files, folder, logEndOffset, logStartOffset } = source;
  const newest = Math.min(logEndOffset, source.transactionsFrom ?? logEndOffset);
  const bases = new Set(source.segments.map(({ baseOffset }) => baseOffset));
  const offsets = (await files.list(folder))
    .map(({ name }) => offsetOfFileName(name, '.snapshot'))
    .filter((offset) => offset !== undefined)
    .sort((a, b) => b - a);
  let found: number | undefined;
  for (const offset of offsets) {
    const path = `${folder}/${logFileName(offset, '.snapshot')}`;
    const isNewest = found === undefined && offset <= newest;
    if (isNewest && (await readInto(producers, source, path))) found = offset;
    // Keep older snapshots only at the start of a segment, for a later truncation (Kafka's removeStraySnapshots).
    else if (found === undefined || !bases.has(offset)) await files.remove(path);
  }
  return found ?? logStartOffset;
}

async function readInto(
  producers: ProducerState,
  { files, logger }: ProducerStateSource,
  path: string,
): Promise<boolean> {
  try {
    for (const entry of await readProducerSnapshot(files, path)) producers.restore(entry);
    return true;
  } catch (error) {
    if (!(error instanceof CorruptFileError)) throw error;
    // A full disk leaves an empty file for each log. That is no damage.
    if ((await files.stat(path))?.sizeBytes !== 0)
      logger.log('WARN', 'kafka.log.ProducerStateManager', `${error.message}; removing it`);
    return false;
  }
}
