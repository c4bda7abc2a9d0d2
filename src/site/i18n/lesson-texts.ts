import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type LessonTexts } from './en/lesson.ts';
import { zh } from './zh/lesson.ts';

export const lessonTexts: Catalogue<LessonTexts> = named('', { zh, en });
