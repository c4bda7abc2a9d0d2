import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/browser-check.ts';
import { zh } from './zh/browser-check.ts';

export const browserCheckTexts: Catalogue<typeof en> = named('browserCheck', { zh, en });
