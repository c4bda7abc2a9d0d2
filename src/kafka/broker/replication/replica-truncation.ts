import type { ErrorCode } from '../../protocol/error-codes.ts';
import { batchesOf } from '../../protocol/records/record-batch.ts';
import type { LeaderEndpoint } from './leader-endpoint.ts';
import type { Partition } from './partition.ts';

/**
 * Truncates our log where it diverges from the leader's. `epoch` is the leader's largest epoch that is not newer than
 * our last one, and `endOffset` is its end in the leader's log.
 *
 * If we have that epoch, everything after its end is removed (KIP-101). If not, we truncate to the end of our next
 * older epoch, and the next fetch compares again (KIP-279). Returns the new log end offset. Rejects with FileError.
 */
export async function truncateToLeader(
  { log }: Partition,
  { epoch, endOffset }: { readonly epoch: number; readonly endOffset: number },
): Promise<number> {
  const own = log.endOffsetFor(epoch);
  if (endOffset < 0) return log.logEndOffset;
  if (epoch < 0 || own.epoch < 0) await log.truncateTo(endOffset);
  else if (own.epoch !== epoch) await log.truncateTo(own.endOffset);
  else await log.truncateTo(Math.min(own.endOffset, endOffset));
  return log.logEndOffset;
}

/** Truncates a log without leader epochs to its high watermark. Rejects with FileError. */
export async function truncateToHighWatermark({ log }: Partition): Promise<void> {
  await log.truncateTo(log.highWatermark);
}

/** How a log must change so that its end is within the leader's log. */
export interface LogReset {
  readonly kind: 'cut' | 'begin-anew';
  readonly offset: number;
}

/**
 * Finds out how to continue if our log end offset is outside the leader's log (Kafka's `fetchOffsetAndTruncate`). Does
 * not change the log yet. Rejects if the leader does not return its offsets, or if our log's end is within its log.
 *
 * If the leader's log ends before ours, for example after an unclean election, we truncate ours. If it starts after
 * our end, because the broker was down longer than the retention time, our log starts again there.
 */
export async function findReset(partition: Partition, leader: LeaderEndpoint): Promise<LogReset> {
  const end = offsetOrThrow(await leader.offsetOf(partition, 'latest'));
  if (end < partition.log.logEndOffset) return { kind: 'cut', offset: end };
  const start = offsetOrThrow(await leader.offsetOf(partition, 'earliest'));
  if (partition.log.logEndOffset < start) return { kind: 'begin-anew', offset: start };
  // The leader's log has changed, or it cannot compare epochs. Reject, so that the caller waits before it retries.
  throw new LeaderOffsetError('The leader refused an offset that is within its log');
}

/** Applies the result of `findReset`. Rejects with FileError. */
export async function reset({ log }: Partition, { kind, offset }: LogReset): Promise<void> {
  if (kind === 'cut') await log.truncateTo(offset);
  else await log.truncateFullyAndStartAt(offset);
}

/**
 * Returns the offset at which an empty log must start to accept the leader's first batch, or undefined if that does not
 * help. A leader's log can start within a batch, but the leader always sends whole batches (Kafka's
 * `UnexpectedAppendOffsetException`).
 */
export function offsetToBeginAt(
  { log: { logStartOffset, logEndOffset } }: Partition,
  records: Uint8Array | null,
): number | undefined {
  const [first] = records === null ? [] : batchesOf(records);
  if (first === undefined || logStartOffset !== logEndOffset) return undefined;
  return logEndOffset <= first.lastOffset ? first.baseOffset : undefined;
}

function offsetOrThrow(answer: number | ErrorCode): number {
  if (typeof answer === 'number') return answer;
  throw new LeaderOffsetError(`The leader returned ${answer} to a request for its offsets`);
}

class LeaderOffsetError extends Error {
  override readonly name = 'LeaderOffsetError';
}
