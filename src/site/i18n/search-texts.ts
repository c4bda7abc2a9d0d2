import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/search.ts';
import { zh } from './zh/search.ts';

export const searchTexts: Catalogue<typeof en> = named('search', { en, zh });
