import { AuthorError } from '../../../site/content/author-error.ts';
import { writtenSolution } from '../../../site/content/written-solution.ts';
import { inCodeLanguage, type LoadedLesson } from '../headless/load-lesson.ts';

/** Returns a line for the first edit in each code language that does not fit its file. Such an edit stops a build. */
export function unfitEdits(lesson: LoadedLesson): readonly string[] {
  const lines = (['typescript', 'java'] as const).flatMap(
    (code) => firstUnfitEdit(inCodeLanguage(lesson, code)) ?? [],
  );
  return [...new Set(lines)];
}

function firstUnfitEdit({ data, written }: LoadedLesson): string | undefined {
  for (const { id, solution } of data.lab.steps) {
    try {
      writtenSolution(data, solution);
    } catch (error) {
      if (!(error instanceof AuthorError)) throw error;
      const part = written.lab.steps[id]?.byHand ? 'byHand' : 'solution';
      return error.message.replace(data.id, () => written.file.placeOf(['steps', id, part]));
    }
  }
  return undefined;
}
