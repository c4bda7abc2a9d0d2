import { course } from 'virtual:brokerlab/course';
import { type Catalogue, textsWith } from '../../ui/translate.ts';

/** Returns a catalogue's texts in a language, with the course's own words in place of ours. */
export function textsIn<Texts>(catalogue: Catalogue<Texts>, lang: string): Texts {
  return textsWith(catalogue, lang, course.texts[lang]);
}
