import { type Catalogue, named } from '../../../ui/translate.ts';
import { alertsEn } from './en/alert.ts';
import { auditEn } from './en/audit.ts';
import { formsEn } from './en/form.ts';
import { generalEn } from './en/general.ts';
import { operationsEn } from './en/operation.ts';
import { recordsEn } from './en/record.ts';
import { troubleEn } from './en/trouble.ts';
import { alertsZh } from './zh/alert.ts';
import { auditZh } from './zh/audit.ts';
import { formsZh } from './zh/form.ts';
import { generalZh } from './zh/general.ts';
import { operationsZh } from './zh/operation.ts';
import { recordsZh } from './zh/record.ts';
import { troubleZh } from './zh/trouble.ts';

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
