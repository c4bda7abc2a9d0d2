import type { LabSettings } from '../model/lesson.ts';
import type { LessonFiles } from '../model/lesson-files.ts';

const proseKeys = new Set(['title', 'hints', 'advice', 'adviceIf', 'says', 'found']);
const programPath = /\.(java|[cm]?[jt]s)$/;

/**
 * Returns the words that a lesson may use as the name of a topic, a group or a setting. Its sentences and its programs'
 * variables do not count: a lesson with the topic `visits` will speak of a `visit`.
 */
export function lessonWordsOf(
  { start, steps }: LabSettings,
  files: LessonFiles,
): ReadonlySet<string> {
  const text = JSON.stringify([start, steps, files], (key, value) => {
    if (proseKeys.has(key)) return undefined;
    return programPath.test(value?.edit ?? key) ? stringsIn(value) : value;
  });
  return new Set(text.replaceAll(/\\[nt]/g, ' ').match(/[\w.-]+/g));
}

/** Returns the names in quotes, in a program or in an edit of one. */
function stringsIn(code: unknown): readonly string[] {
  if (typeof code === 'string') return code.match(/(?<=(["'`]))[\w.-]+(?=\1)/g) ?? [];
  return Object.values(code ?? {}).flatMap(stringsIn);
}
