import { named } from '../../ui/translate.ts';
import { en } from './en/question.ts';
import { zh } from './zh/question.ts';

export const questionTexts = named('question', { en, zh });
