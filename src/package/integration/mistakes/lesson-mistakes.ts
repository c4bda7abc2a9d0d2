import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { lessonWordsSchema } from '../../../course/model/lesson.ts';
import { AuthorError } from '../../../site/content/author-error.ts';
import type { LessonSource } from '../../../site/content/lesson-page.ts';
import { readFiles } from '../../../site/content/read-files.ts';
import {
  mistakesOfText,
  readLab,
  readWords,
  type Tolerance,
} from '../../../site/content/read-lab.ts';
import { YamlFile } from '../../../site/content/read-yaml.ts';
import type { ParseMdx } from '../../../site/content/recording/cues.ts';
import { mdxParserOf } from '../recording/stored-recordings.ts';
import { BrokenComponent, forgiving, mendSyntax } from './syntax-mistakes.ts';

export interface LessonMistakes {
  /** Each begins with its file and line. */
  readonly lines: readonly string[];
  /** There are only slips, so the solutions can still be proved. */
  readonly canRun: boolean;
}

/** Returns every mistake that reading a lesson's files shows. */
export async function lessonMistakes(source: LessonSource): Promise<LessonMistakes> {
  const slips: string[] = [];
  const others: string[] = [];
  const parse: ParseMdx = (mdx) => mdxParserOf(source.root)(mdx);
  let lacksCommands = false;
  const tolerance: Tolerance = {
    onSlips: (lines) => slips.push(...lines),
    onMistakes: (lines) => others.push(...lines),
  };
  const attempt = async <Result>(read: () => Result): Promise<Result | undefined> => {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof AuthorError)) throw error;
      if (error.cause instanceof BrokenComponent) lacksCommands = true;
      else others.push(...error.message.split(/\n(?=\S+:\d+: )/));
      return undefined;
    }
  };
  const { lab } = (await attempt(() => readLab(source, tolerance))) ?? {};
  for (const path of Object.values(source.texts)) {
    const bytes = readFileSync(path);
    if (!isUtf8(bytes) || bytes.includes(0)) {
      // Whatever else is wrong follows from the encoding.
      others.push(...mistakesOfText(path).slice(0, 1));
      continue;
    }
    if (lab === undefined) slips.push(...mistakesOfText(path));
    await attempt(() =>
      lab
        ? readWords(path, lab, forgiving(parse), tolerance)
        : new YamlFile(path).parse(lessonWordsSchema),
    );
    slips.push(...syntaxMistakes(path, parse, [...others, ...slips]));
  }
  if (lab !== undefined) await attempt(() => readFiles(source, lab));
  return {
    lines: [...new Set([...others, ...slips])],
    canRun: others.length === 0 && !lacksCommands,
  };
}

/** Leaves out a line that `known` names already, because those messages are better than the parser's. */
function syntaxMistakes(path: string, parse: ParseMdx, known: readonly string[]): string[] {
  return mendSyntax(readFileSync(path, 'utf8'), parse).mistakes.flatMap(({ line, message }) => {
    const place = `${relative('', path)}:${line}: `;
    return known.some((each) => each.startsWith(place)) ? [] : place + message;
  });
}
