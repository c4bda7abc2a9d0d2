import type { FileSystem } from '../../base/file-system.ts';
import {
  type MetaProperties,
  metaPropertiesName,
  readMetaProperties,
} from '../../storage/meta-properties.ts';

/** Thrown if a log directory is not formatted or belongs to another node or cluster. The message is Kafka's. */
export class LogDirsError extends Error {
  override readonly name = 'LogDirsError';
  readonly javaName = 'java.lang.RuntimeException';
}

export interface CheckedLogDirs {
  readonly clusterId: string;
  /** Log directory → directory id (KIP-858). An unreadable directory has no entry. */
  readonly directoryIds: ReadonlyMap<string, string>;
}

/**
 * Checks that all log directories are formatted for this node and the same cluster (`MetaPropertiesEnsemble.verify`).
 * Version 0 is that of ZooKeeper mode. Rejects with LogDirsError, FileError, or CorruptFileError.
 */
export async function checkLogDirs(
  files: FileSystem,
  logDirs: readonly string[],
  nodeId: number,
  version: 0 | 1 = 1,
): Promise<CheckedLogDirs> {
  const found = new Map<string, MetaProperties>();
  for (const logDir of logDirs) {
    const properties = await readMetaProperties(files, logDir);
    if (properties !== undefined) found.set(logDir, properties);
  }
  const [first] = found.values();
  if (first === undefined) throw new LogDirsError('No readable meta.properties files found.');
  const missing = logDirs.find((logDir) => !found.has(logDir));
  if (missing !== undefined) {
    throw new LogDirsError(
      `No \`meta.properties\` found in ${missing} (have you run \`kafka-storage.sh\` to format the directory?)`,
    );
  }
  const clusterId = first.clusterId ?? '';
  for (const [logDir, properties] of found) {
    const path = `${logDir}/${metaPropertiesName}`;
    if (properties.version !== version) {
      throw new LogDirsError(
        `Found unexpected version in ${path}. Brokers in ZooKeeper mode and KRaft nodes cannot use the same log directory. Set log.dirs to another one.`,
      );
    }
    if (properties.nodeId !== nodeId) {
      throw new LogDirsError(
        `Stored node id ${properties.nodeId ?? ''} doesn't match previous node id ${nodeId} in ${path}. If you moved your data, make sure your configured node id matches. If you intend to create a new node, you should remove all data in your data directories.`,
      );
    }
    if (properties.clusterId !== clusterId) {
      throw new LogDirsError(
        `Invalid cluster.id in: ${path}. Expected ${clusterId}, but read ${properties.clusterId ?? ''}`,
      );
    }
  }
  const ids = [...found].map(([logDir, { directoryId }]) => [logDir, directoryId ?? ''] as const);
  return { clusterId, directoryIds: new Map(ids) };
}
