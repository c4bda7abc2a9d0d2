import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/drill.ts';
import { zh } from './zh/drill.ts';

export type DrillTexts = typeof en;

export const drillTexts: Catalogue<DrillTexts> = named('drill', { en, zh });
