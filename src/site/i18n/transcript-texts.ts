import { named } from '../../ui/translate.ts';
import { en } from './en/transcript.ts';
import { zh } from './zh/transcript.ts';

export type TranscriptTexts = typeof en;

/** What the nodes do in a `<Transcript>`. */
export const transcriptTexts = named('transcript', { en, zh });
