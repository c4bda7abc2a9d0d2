import { z } from 'zod';
import { decodeTextFile } from '../../base/text-file.ts';
import { checksumOf } from '../../course/checksum.ts';
import type { LessonProgress } from '../../course/progress.ts';

/** The work on one lesson, as a file carries it. */
export type LessonWork = Pick<LessonProgress, 'passedAtMs' | 'files'> & {
  /** The steps that Show me has solved. */
  readonly shown?: readonly string[] | undefined;
};

/** By the lesson's id. */
export type CourseWork = Readonly<Record<string, LessonWork>>;

export const progressFileMibMax = 32;

export class ProgressFileError extends Error {
  override readonly name = 'ProgressFileError';
  /** The name of the text for the learner. */
  readonly reason: 'tooLarge' | 'foreign' | 'damaged' | 'newer';

  constructor(reason: ProgressFileError['reason'], options?: ErrorOptions) {
    super(reason, options);
    this.reason = reason;
  }
}

const format = 'brokerlab-progress';
const version = 1;
const name = z.string().regex(/^[a-z\d][\w/-]*$/);
const fileSchema = z.object({
  format: z.literal(format),
  version: z.literal(version),
  sha256: z.string(),
  lessons: z.record(
    name,
    z.object({
      passedAtMs: z.record(name, z.number()),
      files: z.record(name, z.record(z.string().startsWith('/'), z.string())),
      shown: z.array(name).optional(),
    }),
  ),
});

export function writeProgressFile(lessons: CourseWork): string {
  return `${JSON.stringify({ format, version, sha256: checksumOf(lessons), lessons }, null, 2)}\n`;
}

/** Rejects with ProgressFileError. */
export async function readProgressFile(file: Blob): Promise<CourseWork> {
  if (progressFileMibMax * 2 ** 20 < file.size) throw new ProgressFileError('tooLarge');
  // The checks below tell a foreign file from a damaged one, also in another encoding.
  const text = decodeTextFile(new Uint8Array(await file.arrayBuffer()), () => true);
  if (!text.includes(format)) throw new ProgressFileError('foreign');
  const json = parse(text);
  if (z.object({ version: z.number().gt(version) }).safeParse(json).success)
    throw new ProgressFileError('newer');
  const { data } = fileSchema.safeParse(json);
  if (data === undefined || data.sha256 !== checksumOf(data.lessons))
    throw new ProgressFileError('damaged');
  return data.lessons;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new ProgressFileError('damaged', { cause });
  }
}
