import { CheckedFileError, readCheckedBlob } from '../../../course/model/checked-file.ts';
import { fill } from '../../../ui/translate.ts';
import { texts } from './texts.ts';

/** Reads a submission file or a backup. Rejects with an Error whose message names the file and the cause. */
export async function readChosenFile<Data>(
  file: File,
  bytesMax: number,
  read: (text: string) => Data,
  foreign: string = texts.foreignFile,
): Promise<Data> {
  try {
    return await readCheckedBlob(file, bytesMax, read);
  } catch (cause) {
    const reason = cause instanceof CheckedFileError ? cause.reason : 'damaged';
    const { fileTooLarge: tooLarge, damagedFile: damaged, newerFile: newer } = texts;
    const text = { tooLarge, foreign, damaged, newer }[reason];
    throw new Error(fill(text, { name: file.name, size: bytesMax / 2 ** 20 }), { cause });
  }
}
