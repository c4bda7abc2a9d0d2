import { type FileSystem, readTextFile, writeFileAtomically } from '../../base/file-system.ts';
import { readOffsetCheckpoint, writeOffsetCheckpoint } from './checkpoint-file.ts';
import { undone } from './disk-full.ts';
import type { PartitionLog } from './log/partition-log.ts';
import { CorruptFileError } from './storage-errors.ts';

const recoveryPointCheckpointName = 'recovery-point-offset-checkpoint';
const logStartOffsetCheckpointName = 'log-start-offset-checkpoint';
const highWatermarkCheckpointName = 'replication-offset-checkpoint';
const cleanShutdownName = '.kafka_cleanshutdown';

/** The offset checkpoints of one log directory. The keys are `topic-partition`. */
export interface LogDirCheckpoints {
  readonly recoveryPoints: ReadonlyMap<string, number>;
  readonly logStartOffsets: ReadonlyMap<string, number>;
  readonly highWatermarks: ReadonlyMap<string, number>;
}

/** Reads the checkpoints. Calls `onCorrupt` for each damaged file and treats it as empty. Rejects with FileError. */
export async function readCheckpoints(
  files: FileSystem,
  logDir: string,
  onCorrupt: (error: CorruptFileError) => void,
): Promise<LogDirCheckpoints> {
  const read = async (name: string) => {
    try {
      return await readOffsetCheckpoint(files, `${logDir}/${name}`);
    } catch (error) {
      if (!(error instanceof CorruptFileError)) throw error;
      onCorrupt(error);
      return new Map<string, number>();
    }
  };
  return {
    recoveryPoints: await read(recoveryPointCheckpointName),
    logStartOffsets: await read(logStartOffsetCheckpointName),
    highWatermarks: await read(highWatermarkCheckpointName),
  };
}

/** Writes the recovery points and log start offsets of a directory's logs. */
export async function writeCheckpoints(
  files: FileSystem,
  logDir: string,
  logs: readonly PartitionLog[],
): Promise<void> {
  const recoveryPoints = new Map(logs.map((log) => [log.name, log.recoveryPoint]));
  // As in Kafka, a log that starts at the base offset of its first segment needs no entry.
  const raised = logs.filter((log) => log.firstSegmentOffset < log.logStartOffset);
  const logStartOffsets = new Map(raised.map((log) => [log.name, log.logStartOffset]));
  await writeOffsetCheckpoint(files, `${logDir}/${recoveryPointCheckpointName}`, recoveryPoints);
  await writeOffsetCheckpoint(files, `${logDir}/${logStartOffsetCheckpointName}`, logStartOffsets);
}

export async function writeHighWatermarks(
  files: FileSystem,
  logDir: string,
  logs: readonly PartitionLog[],
): Promise<void> {
  const offsets = new Map(logs.map((log) => [log.name, log.highWatermark]));
  await writeOffsetCheckpoint(files, `${logDir}/${highWatermarkCheckpointName}`, offsets);
}

export interface CleanShutdown {
  /** The broker epoch of the last process, or -1 if the file has none. */
  readonly brokerEpoch: number;
}

/**
 * Reads and removes `.kafka_cleanshutdown`. Returns undefined if there is no such file, which means that the last
 * process crashed.
 */
export async function takeCleanShutdown(
  files: FileSystem,
  logDir: string,
): Promise<CleanShutdown | undefined> {
  const path = `${logDir}/${cleanShutdownName}`;
  if ((await files.stat(path)) === undefined) return undefined;
  const text = await readTextFile(files, path);
  await files.remove(path);
  await files.flushDirectory(logDir);
  const match = /"brokerEpoch"\s*:\s*(-?\d+)/.exec(text);
  return { brokerEpoch: match === null ? -1 : Number(match[1]) };
}

export async function writeCleanShutdown(
  files: FileSystem,
  logDir: string,
  brokerEpoch: number,
): Promise<void> {
  const content = new TextEncoder().encode(JSON.stringify({ version: 0, brokerEpoch }));
  try {
    await writeFileAtomically(files, `${logDir}/${cleanShutdownName}`, content);
  } catch (error) {
    throw undone(error);
  }
}
