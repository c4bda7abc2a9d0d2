import type { Language } from '../../course/model/course-config.ts';
import { textsIn } from './course-texts.ts';
import type { LessonTexts } from './en/lesson.ts';
import type { SiteTexts } from './en/site.ts';
import { lessonTexts } from './lesson-texts.ts';
import { siteTexts } from './site-texts.ts';

/** Returns all texts that pages render at build time. */
export function siteTextsIn(lang: Language): LessonTexts & SiteTexts {
  return { ...textsIn(lessonTexts, lang), ...textsIn(siteTexts, lang) };
}
