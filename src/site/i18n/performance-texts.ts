import { named } from '../../ui/translate.ts';
import { en } from './en/performance.ts';
import { zh } from './zh/performance.ts';

export const performanceTexts = named('performance', { en, zh });
