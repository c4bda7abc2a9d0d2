import type { CourseConfig } from '../../course/model/course-config.ts';
import { readFiles } from '../../site/lessons/read-files.ts';
import { readLab } from '../../site/lessons/read-lab.ts';
import { checkMistakes } from './check-mistakes.ts';
import { findLessons } from './find-lessons.ts';

/** Returns what may be intended but is mostly forgotten: a translation, a finding, or a file for the editor. Rejects with AuthorError. */
export async function lessonWarnings(
  project: string,
  course: CourseConfig,
): Promise<readonly string[]> {
  const warnings = [...checkMistakes(project, course)];
  for (const source of findLessons(project, course).filter(({ root }) => root === project)) {
    const { id, texts } = source;
    for (const lang of course.languages.filter((each) => texts[each] === undefined)) {
      warnings.push(`lessons/${id}/${lang}.mdx is missing, so that page shows another language.`);
    }
    const { lab } = readLab(source);
    const layers = Object.values(await readFiles(source, lab));
    for (const path of lab.editorFiles.filter((each) => each.startsWith('/home/'))) {
      if (layers.some((files) => path in files)) continue;
      warnings.push(
        `lessons/${id}/_files/${lab.machines[0]}${path} is missing, but editorFiles names it.`,
      );
    }
  }
  return warnings;
}
