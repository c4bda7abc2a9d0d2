import { type Catalogue, named } from '../../ui/translate.ts';
import { en, type FirstRecordTexts } from './en/first-record.ts';
import { zh } from './zh/first-record.ts';

export const firstRecordTexts: Catalogue<FirstRecordTexts> = named('firstRecord', { zh, en });
