import { named } from '../../../ui/translate.ts';
import { errorMessages } from '../../errors/error-messages.ts';
import { zh } from './zh/error.ts';

export const errorTexts = named('efak.error', { en: errorMessages, zh });
