import type { Language } from '../../course/model/course-config.ts';

/** The language of the open page. */
export const lang: Language = document.documentElement.dataset['language'] ?? 'en';
