import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/bridge.ts';
import { zh } from './zh/bridge.ts';

export const bridgeTexts: Catalogue<typeof en> = named('bridge', { en, zh });
