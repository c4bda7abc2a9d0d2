import jsTokens from 'js-tokens';

const blank = /^(?:WhiteSpace|LineTerminatorSequence|\w+Comment)$/;
const opening = new Set(['(', '[', '{', 'TemplateHead']);
const closing = new Set([')', ']', '}', 'TemplateTail']);

/**
 * Counts a function's parameters. Unlike its `length`, this includes those with a default. A rest
 * parameter is left out. A bound function has no source, so only its `length` is known.
 */
export function parameterCount(callback: (...values: never[]) => unknown): number {
  const list = parameterList(String(callback));
  const starts = list.filter((_, at) => at === 0 || list[at - 1] === ',');
  return Math.max(callback.length, starts.filter((token) => token !== '...').length);
}

/** Returns the tokens directly inside the parentheses: a punctuator as itself, and any other as its type. */
function parameterList(code: string): string[] {
  const list: string[] = [];
  const open: string[] = [];
  for (const { type, value } of jsTokens(code)) {
    const token = type === 'Punctuator' ? value : type;
    if (closing.has(token)) open.pop();
    // An arrow function with one parameter needs no parentheses.
    if (open.length === 0 && (token === ')' || token === '=>')) break;
    if (open.length === 1 && open[0] === '(' && !blank.test(token)) list.push(token);
    if (opening.has(token)) open.push(token);
  }
  return list;
}
