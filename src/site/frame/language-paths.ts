import { languages } from 'virtual:brokerlab/course';
import type { Language } from '../../course/model/course-config.ts';

interface LanguagePath {
  readonly params: { readonly lang: Language };
  readonly props: { readonly lang: Language };
}

/** Returns the paths of a page that exists once in each language. */
export function languagePaths(): LanguagePath[] {
  return languages.map((lang) => ({ params: { lang }, props: { lang } }));
}
