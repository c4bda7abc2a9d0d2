import { FileError, type FileSystem } from '../../base/file-system.ts';
import { baseName, directoryName } from '../../base/paths.ts';
import { isNoSpace, undone } from './disk-full.ts';
import { PartitionLog } from './log/partition-log.ts';
import type { LogContext, LogOpenOptions } from './log/partition-log-types.ts';
import { writeTopicId } from './partition-metadata.ts';

/** The folder of a new log belongs to another topic. This happens on Windows and macOS. Nothing was written. */
export class FolderTakenError extends FileError {
  constructor(folder: string) {
    super(
      'EEXIST',
      folder,
      `${folder} belongs to another topic, because this disk does not tell upper and lower case apart`,
    );
  }
}

/** Creates the folder and files of an empty log. Rejects with DiskFullError, FolderTakenError and FileError. */
export async function createLog(
  ctx: LogContext,
  options: LogOpenOptions & { readonly topicId: string },
): Promise<PartitionLog> {
  const { files, reserve } = ctx;
  const { folder, topicId } = options;
  const logDir = directoryName(folder);
  const existed = (await files.stat(folder)) !== undefined;
  if (existed && !(await files.list(logDir)).some(({ name }) => name === baseName(folder)))
    throw new FolderTakenError(folder);
  reserve?.requireWhole();
  try {
    await files.makeDirectory(folder);
    await files.flushDirectory(logDir);
    await writeTopicId(files, folder, topicId);
    return await PartitionLog.open(ctx, { ...options, isCleanShutdown: true, isNew: !existed });
  } catch (error) {
    if (existed || !isNoSpace(error)) throw error;
    await files.remove(folder);
    throw undone(error);
  }
}

/**
 * Writes the `partition.metadata` that a log lacks after a crash during its creation. On a full disk, the next
 * start tries again. Rejects with FileError.
 */
export async function completeLog(
  files: FileSystem,
  log: PartitionLog,
  topicId: string,
): Promise<PartitionLog> {
  try {
    await writeTopicId(files, log.folder, topicId);
    await files.flushDirectory(log.folder);
  } catch (error) {
    if (!isNoSpace(error)) throw error;
  }
  return log;
}
