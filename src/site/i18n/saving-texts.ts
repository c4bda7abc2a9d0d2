import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/saving.ts';
import { zh } from './zh/saving.ts';

export const savingTexts: Catalogue<typeof en> = named('keeping', { en, zh });
