import { type Catalogue, named } from '../../../ui/translate.ts';
import { alertsEn, alertsZh } from './alert-texts.ts';
import { auditEn, auditZh } from './audit-texts.ts';
import { formsEn, formsZh } from './form-texts.ts';
import { generalEn } from './general-en.ts';
import { generalZh } from './general-zh.ts';
import { operationsEn, operationsZh } from './operation-texts.ts';
import { recordsEn, recordsZh } from './record-texts.ts';
import { troubleEn, troubleZh } from './trouble-texts.ts';

const en = {
  ...generalEn,
  ...troubleEn,
  ...recordsEn,
  ...alertsEn,
  ...auditEn,
  ...operationsEn,
  ...formsEn,
};
const zh = {
  ...generalZh,
  ...troubleZh,
  ...recordsZh,
  ...alertsZh,
  ...auditZh,
  ...operationsZh,
  ...formsZh,
};

export type Texts = Readonly<typeof en>;

export const efakTexts: Catalogue<Texts> = named('efak', { zh, en });
