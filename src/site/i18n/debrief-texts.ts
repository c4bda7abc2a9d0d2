import { type Catalogue, named } from '../../ui/translate.ts';
import { type Debriefs, debriefsEn } from './en/debrief.ts';
import { debriefsZh } from './zh/debrief.ts';

export const debriefTexts: Catalogue<Debriefs> = named('debrief', {
  en: debriefsEn,
  zh: debriefsZh,
});
