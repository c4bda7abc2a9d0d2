import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/manual.ts';
import { zh } from './zh/manual.ts';

export const manualTexts: Catalogue<typeof en> = named('manual', { en, zh });
