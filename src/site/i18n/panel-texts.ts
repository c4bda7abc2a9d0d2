import { type Catalogue, named } from '../../ui/translate.ts';
import { type PanelTexts, panelEn } from './panel-en.ts';
import { panelZh } from './panel-zh.ts';

export const panelTexts: Catalogue<PanelTexts> = named('panel', { zh: panelZh, en: panelEn });
