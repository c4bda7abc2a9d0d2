import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type TimelineTexts } from './en/timeline.ts';
import { zh } from './zh/timeline.ts';

export const timelineTexts: Catalogue<TimelineTexts> & { readonly zh: TimelineTexts } = named(
  'timeline',
  { en, zh },
);
