import type { Language } from '../../course/model/course-config.ts';
import { textsIn } from './course-texts.ts';
import type { LessonTexts } from './lesson-en.ts';
import { lessonTexts } from './lesson-texts.ts';
import { type SiteTexts, siteTexts } from './site-texts.ts';

/** Returns all texts that pages render at build time. */
export function siteTextsIn(lang: Language): LessonTexts & SiteTexts {
  return { ...textsIn(lessonTexts, lang), ...textsIn(siteTexts, lang) };
}
