import { type Catalogue, named } from '../../ui/translate.ts';
import { type TeachTexts, teachEn } from './en/teach.ts';
import { teachZh } from './zh/teach.ts';

export const teachTexts: Catalogue<TeachTexts> = named('teach', { zh: teachZh, en: teachEn });
