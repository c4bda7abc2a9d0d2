import { named } from '../../../ui/translate.ts';
import { en } from './en/delivery.ts';
import { zh } from './zh/delivery.ts';

export const deliveryTexts = named('efak.delivery', { en, zh });
