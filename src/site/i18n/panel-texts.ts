import { type Catalogue, named } from '../../ui/translate.ts';
import { type PanelTexts, panelEn } from './en/panel.ts';
import { panelZh } from './zh/panel.ts';

export const panelTexts: Catalogue<PanelTexts> = named('panel', { zh: panelZh, en: panelEn });
