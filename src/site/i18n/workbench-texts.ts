import { named } from '../../ui/translate.ts';
import { workbenchEn } from './en/workbench.ts';
import { zh } from './zh/workbench.ts';

export const workbenchTexts = named('workbench', { en: workbenchEn, zh });
