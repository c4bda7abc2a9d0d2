/** The suffixes of files in a partition's folder. The name before them is an offset in 20 digits (LogFileUtils). */
export type LogFileSuffix = '.log' | '.index' | '.timeindex' | '.txnindex' | '.snapshot';

export const deletedSuffix = '.deleted';
/** For a compacted segment that is still being written. */
export const cleanedSuffix = '.cleaned';
/** For a complete compacted segment that is about to replace the old segments with its offsets. */
export const swapSuffix = '.swap';
/** Added to the name of a segment's file while the segment is replaced or deleted. */
export type TemporarySuffix = '' | typeof deletedSuffix | typeof cleanedSuffix | typeof swapSuffix;
export const leaderEpochCheckpointName = 'leader-epoch-checkpoint';
export const partitionMetadataName = 'partition.metadata';

export function logFileName(baseOffset: number, suffix: LogFileSuffix): string {
  return `${String(baseOffset).padStart(20, '0')}${suffix}`;
}

/** Returns the offset in `NNNNNNNNNNNNNNNNNNNN<suffix>`, or undefined for any other name. */
export function offsetOfFileName(name: string, suffix: LogFileSuffix): number | undefined {
  if (!name.endsWith(suffix)) return undefined;
  const digits = name.slice(0, -suffix.length);
  if (!/^\d{20}$/.test(digits)) return undefined;
  const offset = Number(digits);
  return Number.isSafeInteger(offset) ? offset : undefined;
}
