import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/playground.ts';
import { zh } from './zh/playground.ts';

export const playgroundTexts: Catalogue<typeof en> = named('playground', { en, zh });
