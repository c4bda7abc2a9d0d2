import { type Catalogue, named } from '../../ui/translate.ts';
import { type DrawingTexts, en } from './en/drawing.ts';
import { zh } from './zh/drawing.ts';

export const drawingTexts: Catalogue<DrawingTexts> & { readonly zh: DrawingTexts } = named(
  'drawing',
  { en, zh },
);
