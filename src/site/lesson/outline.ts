import type { FormerSteps } from '../../course/model/former-steps.ts';
import { passedSteps } from '../../course/model/progress.ts';
import { readPageData } from '../frame/page-data.ts';
import { storageName } from '../frame/site-url.ts';
import { type LessonVersion, readProgress } from '../work/progress-store.ts';
import { readItem } from '../work/stored-item.ts';

export interface OutlinedLesson extends LessonVersion {
  readonly part: string;
  readonly url: string;
  readonly title: string;
  readonly formerSteps: FormerSteps;
  readonly isElective?: true;
  /** By route: the lesson's index in it. */
  readonly onRoutes?: Readonly<Record<string, number>>;
  readonly steps: readonly { readonly id: string; readonly title?: string }[];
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
    readOutline().map(async (lesson) => ({ ...lesson, ...(await readStanding(lesson)) })),
  );
}

export async function readStanding(
  lesson: LessonVersion & Pick<OutlinedLesson, 'formerSteps' | 'steps'>,
): Promise<Pick<LessonStanding, 'passed' | 'isDone'>> {
  const ticks = passedSteps(await readProgress(lesson), lesson.formerSteps);
  const passed = new Set(lesson.steps.map(({ id }) => id).filter((id) => ticks.has(id)));
  const isBegun = passed.size > 0 || readItem(storageName(`opened:${lesson.id}`)) === 'yes';
  return { passed, isDone: isBegun && passed.size === lesson.steps.length };
}

/** Returns the lessons of a route in its order. If the course has no such route, returns all but the electives. */
export function lessonsOn<Lesson extends OutlinedLesson>(
  route: string,
  lessons: readonly Lesson[],
): readonly Lesson[] {
  const indexOf = ({ onRoutes = {} }: Lesson) =>
    Object.hasOwn(onRoutes, route) ? Number(onRoutes[route]) : -1;
  const own = lessons.filter((lesson) => indexOf(lesson) >= 0);
  if (own.length === 0) return lessons.filter(({ isElective }) => !isElective);
  return own.sort((a, b) => indexOf(a) - indexOf(b));
}

/** Marks the cells and links of finished lessons. */
export function markLessons(standings: readonly LessonStanding[]): void {
  for (const { id, isDone } of standings) {
    for (const element of document.querySelectorAll(`[data-lesson="${id}"]`))
      element.toggleAttribute('data-passed', isDone);
  }
}
