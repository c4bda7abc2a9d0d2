import { type Catalogue, named } from '../../ui/translate.ts';
import { type Debriefs, debriefsEn } from './debrief-en.ts';
import { debriefsZh } from './debrief-zh.ts';

export const debriefTexts: Catalogue<Debriefs> = named('debrief', {
  en: debriefsEn,
  zh: debriefsZh,
});
