import { type Catalogue, named } from '../../ui/translate.ts';
import { type TeachTexts, teachEn } from './teach-en.ts';
import { teachZh } from './teach-zh.ts';

export const teachTexts: Catalogue<TeachTexts> = named('teach', { zh: teachZh, en: teachEn });
