import { type FileSystem, readTextFile } from '../../base/file-system.ts';
import { partitionMetadataName } from './log/log-file-names.ts';
import { CorruptFileError } from './storage-errors.ts';

/**
 * Reads the topic id from `partition.metadata`. Returns undefined if there is no such file. Rejects with
 * CorruptFileError.
 */
export async function readTopicId(files: FileSystem, folder: string): Promise<string | undefined> {
  const path = `${folder}/${partitionMetadataName}`;
  if ((await files.stat(path)) === undefined) return undefined;
  const text = await readTextFile(files, path);
  const match = /^version: 0\r?\ntopic_id: (\S{22})\s*$/.exec(text);
  if (match === null)
    throw new CorruptFileError(path, 'expected version 0 and a topic id of 22 characters');
  return match[1];
}

/**
 * Writes the file of a new log. It replaces nothing, so it needs no temporary file. Its name is flushed with that of
 * the first segment.
 */
export async function writeTopicId(
  files: FileSystem,
  folder: string,
  topicId: string,
): Promise<void> {
  const content = new TextEncoder().encode(`version: 0\ntopic_id: ${topicId}`);
  const file = files.create(`${folder}/${partitionMetadataName}`);
  try {
    file.write(0, [content]);
    await file.flush();
  } finally {
    await file.close();
  }
}
