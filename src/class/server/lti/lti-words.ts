import type { CourseConfig } from '../../../course/model/course-config.ts';
import { textsWith } from '../../../ui/translate.ts';
import { type LtiText, ltiTexts } from '../../platforms/lti-texts.ts';

export interface Translation {
  readonly lang: string;
  readonly text: string;
}

/** Returns a text in all languages of the course, because the learner has not chosen one yet. Leaves out repeats. */
export function translationsOf(
  name: LtiText,
  own: CourseConfig['texts'] = { en: {}, zh: {} },
): readonly Translation[] {
  const all = Object.keys(own).map((lang) => ({
    lang,
    text: textsWith(ltiTexts, lang, own[lang])[name],
  }));
  return all.filter(({ text }, at) => all.findIndex((other) => other.text === text) === at);
}
