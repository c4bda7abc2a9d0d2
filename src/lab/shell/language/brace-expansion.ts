import { expand } from 'brace-expansion';
import type { Word, WordPart } from './syntax.ts';

/** A word stays as it is when its braces make more words than this. */
const wordsMax = 100_000;

/** Expands `a{b,c}d` to `abd acd` and `{1..3}` to `1 2 3`. */
export function expandBraces(word: Word): readonly Word[] {
  // Braces do not look into quotes and expansions: a number between two zero bytes stands for such a part.
  const text = word.parts
    .map((part, index) => (part.kind === 'literal' && !part.isQuoted ? part.text : `\0${index}\0`))
    .join('');
  if (!text.includes('{')) return [word];
  const expanded = expand(text, { max: wordsMax + 1 });
  return wordsMax < expanded.length ? [word] : expanded.map((one) => toWord(one, word));
}

function toWord(expanded: string, { parts: before, text }: Word): Word {
  const parts: WordPart[] = [];
  for (const [index, piece] of expanded.split(/\0(\d+)\0/).entries()) {
    const part = index % 2 === 1 ? before[Number(piece)] : undefined;
    const rest = part === undefined ? extendName(parts, piece) : '';
    if (part !== undefined) parts.push(part);
    else if (rest !== '') parts.push({ kind: 'literal', text: rest, isQuoted: false });
  }
  return { parts, text };
}

/** bash expands braces as text, so `$a{1,2}` is `$a1 $a2`. Returns what does not join the last part's name. */
function extendName(parts: WordPart[], text: string): string {
  const last = parts.at(-1);
  if (last?.kind !== 'parameter' || last.isQuoted || !last.parameter.isBare) return text;
  const [more = ''] = (/^[A-Za-z_]/.test(last.parameter.name) && /^\w+/.exec(text)) || [];
  parts.splice(-1, 1, { ...last, parameter: { name: last.parameter.name + more } });
  return text.slice(more.length);
}
