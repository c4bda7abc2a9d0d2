// The MDX parser stops at its first error. These functions read on behind a stray < or {, and behind a tag that is not closed.
import { endOfAttributes, isComponent } from '../../../site/content/check-text.ts';
import type { ParseMdx } from '../../../site/content/recording/cues.ts';

export interface SyntaxMistake {
  readonly line: number;
  readonly message: string;
}

interface Repair {
  readonly mended?: string;
  readonly advice: string;
}

interface MendedText {
  /** Undefined if a component itself is broken, so that the text's commands are unknown. */
  readonly text: string | undefined;
  readonly mistakes: readonly SyntaxMistake[];
}

/** Where one of these ends decides which commands a step has. */
const containers = ['Step', 'InJava', 'InTypeScript', 'InLab'];

/** A lesson's text cannot be parsed. `mendSyntax` has the reason. */
export class BrokenComponent extends Error {}

/** Replaces each sign that the parser stumbles over, and reports at most one mistake per line. */
export function mendSyntax(mdx: string, parse: ParseMdx): MendedText {
  const mistakes: SyntaxMistake[] = [];
  let text = mdx.replace(/^\uFEFF/, '');
  for (let error = errorOf(text, parse); error !== undefined; error = errorOf(text, parse)) {
    const offset = offsetOf(error, text);
    const sign = /\bexpression\b/.test(error) ? '{' : '<';
    const at = text.lastIndexOf(sign, offset);
    const [, name = ''] = /^<\/?(\w+)/.exec(text.slice(at)) ?? [];
    const isStray = at >= 0 && !isComponent(name);
    const line = text.slice(0, isStray ? at : offset).split('\n').length;
    const reason = error.replace(
      /^\d+:\d+: | \(note: to create a link.*| \([\w-]+:[a-z-]+\)$/gs,
      '',
    );
    const { mended, advice } = isStray ? withoutSign(text, at) : withTagClosed(text, at, name);
    if (!mistakes.some((each) => each.line === line))
      mistakes.push({ line, message: reason + advice });
    if (mended === undefined) return { text: undefined, mistakes };
    text = mended;
  }
  return { text, mistakes };
}

function withoutSign(text: string, at: number): Repair {
  return {
    mended: `${text.slice(0, at)}_${text.slice(at + 1)}`,
    advice: `. If this ${text[at]} is text, put it in backticks, or write \\${text[at]}`,
  };
}

function withTagClosed(text: string, at: number, name: string): Repair {
  const end = endOfAttributes(text, at);
  const tag = text.slice(at, end);
  if (at < 0) return { advice: '' };
  if (/"\s*$/.test(tag) && !/\n\s*$/.test(tag) && /^[^/>\n].*"|^"/.test(text.slice(end)))
    return {
      advice: `. A " ends the attribute, even after a backslash. Write it as in run='echo "a"'`,
    };
  if (name === 'Step' && text[end] === '>') return withStepClosed(text, end);
  if (containers.includes(name) || text.includes(`</${name}>`)) return { advice: '' };
  const advice = '. A tag without content ends with />';
  if (text[end] === '>') return { mended: `${text.slice(0, end)}/${text.slice(end)}`, advice };
  if (!/["'}]\s*\n\s*\n\s*$/.test(tag)) return { advice: '' };
  const last = at + tag.trimEnd().length;
  return { mended: `${text.slice(0, last)}/>${text.slice(last)}`, advice };
}

/** Steps do not nest, so a step ends before the next one at the latest. No line moves. */
function withStepClosed(text: string, from: number): Repair {
  const rest = text.slice(from);
  const next = /<\/?Step\b/.exec(rest);
  if (next?.[0] === '</Step') return { advice: '' };
  const closed = next ? rest.replace('<Step', '</Step><Step') : `${rest}\n\n</Step>`;
  return { mended: text.slice(0, from) + closed, advice: '' };
}

/** Returns a parser that overlooks what `mendSyntax` can repair. It throws BrokenComponent. */
export function forgiving(parse: ParseMdx): ParseMdx {
  return (mdx) => {
    const { text } = mendSyntax(mdx, parse);
    if (text === undefined) throw new BrokenComponent();
    return parse(text);
  };
}

function errorOf(mdx: string, parse: ParseMdx): string | undefined {
  try {
    return void parse(mdx);
  } catch (error) {
    return (error as Error).message;
  }
}

/** A message begins with line and column. If it is about an unclosed tag, it names that tag's place in parentheses. */
function offsetOf(error: string, text: string): number {
  const [, line = 1, column = 1] =
    /\((\d+):(\d+)\)/.exec(error) ?? /^(\d+):(\d+)/.exec(error) ?? [];
  const lines = text.split(/(?<=\n)/);
  const before = [...(lines[Number(line) - 1] ?? '')].slice(0, Number(column) - 1);
  return [...lines.slice(0, Number(line) - 1), ...before].join('').length;
}
