import { named } from '../../ui/translate.ts';
import { en } from './en/review.ts';
import { zh } from './zh/review.ts';

export const reviewTexts = named('review', { en, zh });
