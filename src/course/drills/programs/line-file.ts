import { FileError, type FileSystem, readTextFile } from '../../../base/file-system.ts';

/** Returns the complete lines of a file. A missing file has none. */
export async function readLines(files: FileSystem, path: string): Promise<readonly string[]> {
  try {
    return (await readTextFile(files, path)).split('\n').slice(0, -1);
  } catch (error) {
    if (error instanceof FileError) return [];
    throw error;
  }
}

/** Opens a file for this process alone, and returns a function that appends a line. */
export async function openLines(files: FileSystem, path: string): Promise<(line: string) => void> {
  const file = (await files.stat(path)) === undefined ? files.create(path) : await files.open(path);
  return (line) => file.write(file.sizeBytes, [new TextEncoder().encode(`${line}\n`)]);
}
