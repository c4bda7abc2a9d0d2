import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type LessonTexts } from './lesson-en.ts';
import { zh } from './lesson-zh.ts';

export const lessonTexts: Catalogue<LessonTexts> = named('', { zh, en });
