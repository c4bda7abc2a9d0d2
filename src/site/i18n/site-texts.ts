import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type SiteTexts } from './en/site.ts';
import { zh } from './zh/site.ts';

export const siteTexts: Catalogue<SiteTexts> = named('', { en, zh });
