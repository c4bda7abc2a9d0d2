import { z } from 'zod';
import { readCheckedFile, writeCheckedFile } from '../../course/model/checked-file.ts';
import { handInFilesSchema, placeSchema, timeSchema } from './work-schemas.ts';

const format = 'brokerlab-hand-in';
export const handInFileBytesMax = 8 * 1024 * 1024;

/** Homework that a learner has done on any copy of the course. It holds no code and no token. */
const handInFileSchema = z.strictObject({
  number: z.string().max(40),
  name: z.string().max(200),
  savedAtMs: timeSchema,
  passed: z.array(placeSchema).max(500),
  helped: z.array(placeSchema).max(500),
  files: handInFilesSchema,
});

export type HandInFile = z.infer<typeof handInFileSchema>;

export function writeHandInFile(handIn: HandInFile): string {
  return writeCheckedFile(format, handIn);
}

/** Throws CheckedFileError. */
export function readHandInFile(text: string): HandInFile {
  return readCheckedFile(format, handInFileSchema, text);
}
