import type { FileSystem } from '../../../base/file-system.ts';
import { isBadData, unreadableSegment } from '../storage-errors.ts';
import { cleanedSuffix, offsetOfFileName, swapSuffix } from './log-file-names.ts';
import { scanBatches } from './segment-reader.ts';

const segmentSuffixes = ['.log', '.index', '.timeindex', '.txnindex'] as const;

/**
 * Finishes or undoes compactions that a crash has interrupted (Kafka's `LogLoader.load`). If all files of a compacted
 * segment are already named `.swap`, it replaces the old segments with its offsets. Otherwise it is removed. Rejects
 * with FileError.
 */
export async function finishSwaps(files: FileSystem, folder: string): Promise<void> {
  const names = (await files.list(folder)).map(({ name }) => name);
  const incomplete = new Set(names.flatMap((name) => offsetWith(name, cleanedSuffix) ?? []));
  const swaps = names.filter((name) => name.endsWith(swapSuffix));
  for (const name of swaps) {
    const offset = offsetWith(name, swapSuffix);
    if (offset === undefined || incomplete.has(offset)) await files.remove(`${folder}/${name}`);
    else if (name.endsWith(`.log${swapSuffix}`))
      await removeReplaced(files, folder, { name, offset, names });
  }
  for (const name of swaps) {
    const offset = offsetWith(name, swapSuffix);
    if (offset === undefined || incomplete.has(offset)) continue;
    await files.rename(`${folder}/${name}`, `${folder}/${name.slice(0, -swapSuffix.length)}`);
  }
}

/** Removes the old segments that a compacted segment replaces. */
async function removeReplaced(
  files: FileSystem,
  folder: string,
  swap: { readonly name: string; readonly offset: number; readonly names: readonly string[] },
): Promise<void> {
  const log = await files.open(`${folder}/${swap.name}`);
  let endOffset = swap.offset + 1;
  try {
    for await (const { batch } of scanBatches(log, 0)) endOffset = batch.nextOffset;
  } catch (error) {
    throw isBadData(error) ? unreadableSegment(log.path, error) : error;
  } finally {
    await log.close();
  }
  for (const name of swap.names) {
    const offset = offsetWith(name, '');
    if (offset === undefined || offset < swap.offset || endOffset <= offset) continue;
    await files.remove(`${folder}/${name}`);
  }
}

/** Returns the base offset in a segment file's name with this ending, or undefined for any other name. */
function offsetWith(name: string, ending: string): number | undefined {
  if (!name.endsWith(ending)) return undefined;
  const plain = name.slice(0, name.length - ending.length);
  for (const suffix of segmentSuffixes) {
    const offset = offsetOfFileName(plain, suffix);
    if (offset !== undefined) return offset;
  }
  return undefined;
}
