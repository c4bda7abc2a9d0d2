import { replaceEscapes } from '../language/ansi-escapes.ts';
import { characterClasses } from '../language/pattern.ts';
import { chunksOf } from '../streams.ts';
import { type Options, tool, UsageError } from './support/tool.ts';

export const tr = tool(
  `[OPTION]... STRING1 [STRING2]
Translate, squeeze, and/or delete characters from standard input.
  -d, --delete  -s, --squeeze-repeats  -c, -C, --complement  -t, --truncate-set1`,
  async (ctx, options) => {
    const [first, second] = options.operands;
    if (first === undefined) throw new UsageError('missing operand');
    if (second === undefined && !options.has('d', 's')) {
      throw new UsageError(
        `missing operand after '${first}'\nTwo strings must be given when translating.`,
      );
    }
    const change = translator(first, second, options);
    const decoder = new TextDecoder();
    for await (const chunk of chunksOf(ctx.stdin)) {
      let output = '';
      for (const character of decoder.decode(chunk, { stream: true })) output += change(character);
      await ctx.stdout.write(output);
    }
    return 0;
  },
);

/** Returns the function that changes one character after the other; it knows the one before. */
function translator(first: string, second: string | undefined, options: Options) {
  const isComplement = options.has('c');
  const to = second === undefined ? undefined : expandSet(second);
  const all = expandSet(first);
  const from = options.has('t') ? all.slice(0, to?.length) : all;
  const members = new Set(from);
  const isIn = (character: string) => members.has(character) !== isComplement;
  const rest = to?.at(-1) ?? '';
  const table = new Map(from.map((character, index) => [character, to?.[index] ?? rest]));
  const translate = (character: string) =>
    isComplement ? rest : (table.get(character) ?? character);
  const squeezed = new Set(to);
  const isSqueezed = (character: string) =>
    options.has('s') && (to === undefined ? isIn(character) : squeezed.has(character));
  let last = '';
  return (character: string): string => {
    if (options.has('d') && isIn(character)) return '';
    const isTranslated = to !== undefined && !options.has('d') && isIn(character);
    const result = isTranslated ? translate(character) : character;
    if (result === last && isSqueezed(result)) return '';
    last = result;
    return result;
  };
}

/** The characters of a class such as `[:digit:]`, in the order of their codes. */
function classMembers(name: string): string[] {
  const members = new RegExp(`[${characterClasses[name] ?? ''}]`);
  return Array.from({ length: 128 }, (_, code) => String.fromCharCode(code)).filter((letter) =>
    members.test(letter),
  );
}

function expandSet(text: string): string[] {
  // A backslash before a dash makes it no range: it is set aside while ranges are read.
  const plain = replaceEscapes(text.replace(/\\-/g, '\uE000').replace(/\\(?=[/[\]])/g, '')).text;
  const ranges = plain.match(/\[:\w+:\]|[\s\S]-[\s\S]|[\s\S]/gu) ?? [];
  return ranges.flatMap((range) => {
    if (range.startsWith('[:')) return classMembers(range.slice(2, -2));
    const [first = '', , end] = range;
    if (end === undefined) return [range === '\uE000' ? '-' : range];
    const start = first.codePointAt(0) ?? 0;
    const length = Math.max(0, (end.codePointAt(0) ?? 0) - start + 1);
    return Array.from({ length }, (_, index) => String.fromCodePoint(start + index));
  });
}
