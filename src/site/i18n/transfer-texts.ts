import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/transfer.ts';
import { zh } from './zh/transfer.ts';

export const transferTexts: Catalogue<typeof en> = named('transfer', { en, zh });
