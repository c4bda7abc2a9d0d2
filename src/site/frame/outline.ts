import type { FormerSteps } from '../../course/model/former-steps.ts';
import { passedSteps } from '../../course/model/progress.ts';
import { type LessonVersion, readProgress } from '../work/progress-store.ts';
import { readPageData } from './page-data.ts';

export interface OutlinedLesson extends LessonVersion {
  readonly part: string;
  readonly url: string;
  readonly title: string;
  readonly formerSteps: FormerSteps;
  readonly steps: readonly { readonly id: string; readonly title: string }[];
}

export interface LessonStanding extends OutlinedLesson {
  /** The ids of the passed steps. */
  readonly passed: ReadonlySet<string>;
  readonly isDone: boolean;
}

/** Returns the lessons that `CourseOutline.astro` has put into the page. */
export function readOutline(): readonly OutlinedLesson[] {
  return readPageData<readonly OutlinedLesson[] | null>('course-outline') ?? [];
}

/** Returns how far the learner is in each lesson. */
export function readStandings(): Promise<readonly LessonStanding[]> {
  return Promise.all(
    readOutline().map(async (lesson) => {
      const ticks = passedSteps(await readProgress(lesson), lesson.formerSteps);
      const passed = new Set(lesson.steps.map(({ id }) => id).filter((id) => ticks.has(id)));
      return { ...lesson, passed, isDone: 0 < passed.size && passed.size === lesson.steps.length };
    }),
  );
}

/** Marks the cells and links of finished lessons. */
export function markLessons(standings: readonly LessonStanding[]): void {
  for (const { id, isDone } of standings) {
    for (const element of document.querySelectorAll(`[data-lesson="${id}"]`))
      element.toggleAttribute('data-passed', isDone);
  }
}
