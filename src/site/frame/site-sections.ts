import type { SiteTexts } from '../i18n/en/site.ts';

/** The site's sections: the path below `/<lang>/`, and the name of its text. */
export const siteSections = [
  ['', 'course'],
  ['playground/', 'playground'],
  ['drills/', 'drills'],
  ['review/', 'review'],
  ['class/teach/', 'teach'],
  ['glossary/', 'glossary'],
  ['commands/', 'commands'],
  ['settings/', 'settings'],
] as const satisfies readonly (readonly [string, keyof SiteTexts | 'course'])[];
