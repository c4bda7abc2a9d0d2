import { named } from '../../ui/translate.ts';
import { en } from './en/figure.ts';
import { zh } from './zh/figure.ts';

export type BenchTexts = typeof en.bench;

/** The texts of `<RecordPath>` and `<BenchTable>`. */
export const figureTexts = named('figure', { en, zh });
