import { type Catalogue, named } from '../../ui/translate.ts';
import { type ClassTexts, classEn } from './class-en.ts';
import { classZh } from './class-zh.ts';

export const classTexts: Catalogue<ClassTexts> = named('class', { zh: classZh, en: classEn });
