import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/project-readme.ts';
import { zh } from './zh/project-readme.ts';

/** The README of a downloaded project. */
export const projectReadme: Catalogue<string> = named('projectReadme', { en, zh });
