import type { Environment } from './environment.ts';

export type HintLanguage = 'en' | 'zh';

/**
 * Returns the language of the lab's own hints. The page sets `LANGUAGE`, as for gettext. The messages of bash and the
 * tools stay English, because scripts and checks parse them.
 */
export function languageOf({ variables }: Environment): HintLanguage {
  return (variables.get('LANGUAGE') || variables.get('LANG'))?.startsWith('zh') ? 'zh' : 'en';
}
