import { type Catalogue, named } from '../../ui/translate.ts';
import { type ClassTexts, classEn } from './en/class.ts';
import { classZh } from './zh/class.ts';

export const classTexts: Catalogue<ClassTexts> = named('class', { zh: classZh, en: classEn });
