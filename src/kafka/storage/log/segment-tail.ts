import type { Logger } from '../../../base/logger.ts';
import { UnsupportedMessageFormatError } from '../../protocol/records/record-errors.ts';
import { isBadData } from '../storage-errors.ts';
import { isLegacyMessage } from './legacy-message.ts';
import type { LogSegment } from './log-segment.ts';
import { scanBatches } from './segment-reader.ts';

/**
 * Reads the segment from the last index entry on and updates its largest timestamp. Cuts off an incomplete or damaged
 * tail, with a warning. Returns the offset after the last batch. Rejects like `reportBadData`.
 */
export async function scanTail(logger: Logger, segment: LogSegment): Promise<number> {
  const { log, sizeBytes } = segment;
  const last = segment.offsetIndex.last;
  let nextOffset = segment.baseOffset;
  let validBytes = last.position;
  try {
    for await (const { batch, position } of scanBatches(log, last.position, sizeBytes)) {
      if (segment.maxTimestamp < batch.maxTimestamp) {
        segment.maxTimestamp = batch.maxTimestamp;
        segment.offsetOfMaxTimestamp = batch.lastOffset;
      }
      nextOffset = batch.nextOffset;
      validBytes = position + batch.sizeBytes;
    }
  } catch (error) {
    await reportBadData(logger, segment, validBytes, error);
  }
  if (sizeBytes <= validBytes) return nextOffset;
  // If the indexed batch itself is damaged, its entry goes too. Only a scan from the entry before finds the new end.
  segment.truncate(validBytes, Math.max(nextOffset, last.offset));
  const endOffset = await scanTail(logger, segment);
  reportCut(logger, segment, endOffset, sizeBytes - validBytes);
  return endOffset;
}

/**
 * Logs the error that has stopped a scan at `position`. Rejects with that error unless it means damaged data. Rejects
 * with RangeError for an intact message of format 0 or 1, because a cut there would delete undamaged records.
 */
export async function reportBadData(
  logger: Logger,
  { log }: LogSegment,
  position: number,
  error: unknown,
): Promise<void> {
  if (!isBadData(error)) throw error;
  if (error instanceof UnsupportedMessageFormatError && (await isLegacyMessage(log, position)))
    throw new RangeError(`${log.path}: ${error.message}`, { cause: error });
  logger.log(
    'WARN',
    'org.apache.kafka.storage.internals.log.LogSegment',
    `Found invalid messages in log segment ${log.path} at byte offset ${position}: ${error.message}`,
  );
}

export function reportCut(
  logger: Logger,
  { baseOffset, log }: LogSegment,
  endOffset: number,
  lostBytes: number,
): void {
  logger.log(
    'WARN',
    'kafka.log.LogLoader',
    `Corruption found in segment ${baseOffset}, truncating to offset ${endOffset} (${lostBytes} bytes of ${log.path})`,
  );
}
