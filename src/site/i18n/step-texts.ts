import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type StepTexts } from './en/step.ts';
import { zh } from './zh/step.ts';

export const stepTexts: Catalogue<StepTexts> = named('', { en, zh });
