import { named } from '../../../ui/translate.ts';
import { en } from './en/error.ts';
import { zh } from './zh/error.ts';

export const errorTexts = named('efak.error', { en, zh });
