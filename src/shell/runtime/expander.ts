import { expandBraces } from '../language/brace-expansion.ts';
import { escapeRegex, hasPattern } from '../language/pattern.ts';
import type { Parameter, Word, WordPart } from '../language/syntax.ts';
import type { Environment } from './environment.ts';
import { type Field, FieldBuilder } from './fields.ts';
import { expandGlob } from './glob.ts';
import { expandParameter } from './parameter-expansion.ts';
import { evaluate, parameterValue } from './parameters.ts';
import { substituteCommand, substituteProcess } from './subshell.ts';

/** Expands the words of a command to its arguments: braces, expansions, splitting, paths and quotes, as bash does. */
export async function expandWords(env: Environment, words: readonly Word[]): Promise<string[]> {
  const result: string[] = [];
  for (const word of words.flatMap(expandBraces)) {
    const builder = new FieldBuilder(env.variables.get('IFS') ?? ' \t\n');
    await appendParts(env, word.parts, { builder, isSplit: true, isOutermost: true });
    for (const { text, pattern } of builder.finish()) {
      const isGlob = !env.options.noglob && hasPattern(pattern);
      const paths = isGlob ? await expandGlob(pattern, env.host.files, env.cwd) : [];
      result.push(...(paths.length === 0 && !(isGlob && env.isNullGlob) ? [text] : paths));
    }
  }
  return result;
}

/** Expands a word without splitting it, as in assignments, here-documents and `case`. */
export async function expandText(env: Environment, word: Word): Promise<string> {
  return (await expandWhole(env, word)).text;
}

/** As `expandText`, but with a backslash before what was quoted. */
export async function expandPattern(env: Environment, word: Word): Promise<string> {
  return (await expandWhole(env, word)).pattern;
}

/** As `expandPattern`, for the right side of `=~`. */
export async function expandRegex(env: Environment, word: Word): Promise<string> {
  return (await expandWhole(env, word, new FieldBuilder('', escapeRegex))).pattern;
}

export async function expandArithmetic(env: Environment, expression: Word): Promise<bigint> {
  return evaluate(env, await expandText(env, expression));
}

async function expandWhole(
  env: Environment,
  word: Word,
  builder = new FieldBuilder(''),
): Promise<Field> {
  await appendParts(env, word.parts, { builder, isSplit: false, isOutermost: true });
  return builder.finish()[0] ?? { text: '', pattern: '' };
}

interface Target {
  readonly builder: FieldBuilder;
  /** Word splitting takes place. */
  readonly isSplit: boolean;
  /** A tilde counts at the start. */
  readonly isOutermost: boolean;
}

async function appendParts(env: Environment, parts: readonly WordPart[], target: Target) {
  for (const [index, part] of parts.entries()) {
    if (part.kind === 'literal') {
      const hasTilde = index === 0 && target.isOutermost && !part.isQuoted;
      const text = hasTilde ? appendTilde(env, part.text, target, 1 < parts.length) : part.text;
      target.builder.append(text, part.isQuoted);
    } else if (part.kind === 'parameter') await appendParameter(env, part, target);
    else appendText(target, await expandPart(env, part), 'isQuoted' in part && part.isQuoted);
  }
}

function expandPart(
  env: Environment,
  part: Exclude<WordPart, { kind: 'literal' | 'parameter' }>,
): Promise<string> {
  switch (part.kind) {
    case 'command':
      return substituteCommand(env, part.body);
    case 'arithmetic':
      return expandArithmetic(env, part.expression).then(String);
    case 'process':
      return substituteProcess(env, part);
    case 'array':
      return Promise.resolve('');
  }
}

function appendText({ builder, isSplit }: Target, text: string, isQuoted: boolean): void {
  if (isSplit && !isQuoted) builder.appendSplit(text);
  else builder.append(text, isQuoted);
}

const expander = { toText: expandText, toPattern: expandPattern };

async function appendParameter(
  env: Environment,
  { parameter, isQuoted }: { parameter: Parameter; isQuoted: boolean },
  target: Target,
): Promise<void> {
  const value = await expandParameter(env, parameter, expander);
  if (value.kind === 'text') return appendText(target, value.text, isQuoted);
  if (value.kind === 'word') {
    target.builder.append('', isQuoted);
    return appendParts(env, value.word.parts, { ...target, isOutermost: !isQuoted });
  }
  const { items, isJoined } = value;
  if (!target.isSplit || (isQuoted && isJoined)) {
    const separator = isJoined ? (env.variables.get('IFS') ?? ' ').charAt(0) : ' ';
    return appendText(target, items.join(separator), isQuoted);
  }
  for (const [index, item] of items.entries()) {
    if (0 < index) target.builder.breakField();
    appendText(target, item, isQuoted);
  }
}

/** Appends what the tilde stands for and returns the rest of the text. */
function appendTilde(env: Environment, text: string, target: Target, hasMore: boolean): string {
  const [all, name = ''] = /^~([+-]|[\w-]*)(?=\/|$)/.exec(text) ?? [];
  if (all === undefined || (hasMore && all === text)) return text;
  const { user } = env.host;
  const folders: Readonly<Record<string, string | undefined>> = {
    '': parameterValue(env, 'HOME') ?? `/home/${user}`,
    '+': env.cwd,
    '-': parameterValue(env, 'OLDPWD'),
    root: '/root',
    [user]: `/home/${user}`,
  };
  const folder = folders[name];
  if (folder === undefined) return text;
  target.builder.append(folder, true);
  return text.slice(all.length);
}
