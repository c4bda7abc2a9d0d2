import { signal } from '@preact/signals';
import { currentStepId } from '../../../course/model/former-steps.ts';
import { fetchCourseIndex, type IndexEntry } from '../../frame/course-index.ts';
import { lang } from '../../i18n/page-language.ts';
import { isDrill } from '../work/drill-work.ts';
import { texts } from './texts.ts';

const index = signal<readonly IndexEntry[]>([]);

/** Fetches the titles, which few pages hold. Until they arrive, ids stand in for them. */
export function loadTitles(): void {
  void fetchCourseIndex().then((entries) => {
    if (entries.length > 0) index.value = entries;
  });
}

function entryOf(lesson: string): IndexEntry | undefined {
  const all = index.value.filter(({ id }) => id === lesson);
  return all.find((each) => each.lang === lang) ?? all[0];
}

export function lessonTitle(lesson: string): string {
  return isDrill(lesson) ? texts.drills : (entryOf(lesson)?.title ?? lesson);
}

/** A drill's step is its fault, which the learner has to find. */
export function stepTitle(stepKey: string): string {
  if (isDrill(stepKey)) return texts.drills;
  return stepAt(stepKey)?.title ?? stepKey.slice(stepKey.indexOf('#') + 1);
}

/** Returns the number that a step has in its lesson. */
export function stepNumber(stepKey: string): number | undefined {
  return stepAt(stepKey)?.number;
}

function stepAt(stepKey: string): { readonly number: number; readonly title: string } | undefined {
  const [lesson = '', step = ''] = stepKey.split('#');
  const { steps = [], formerSteps = {} } = entryOf(lesson) ?? {};
  const at = steps.findIndex(({ id }) => id === currentStepId(step, formerSteps));
  return steps[at] && { number: at + 1, title: steps[at].title };
}
