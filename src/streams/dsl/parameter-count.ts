const commentOrText = /\/\*.*?\*\/|\/\/[^\n]*|(["'`])(?:\\.|(?!\1)[^\\])*\1/gs;

/** Counts a function's parameters. Unlike its `length`, this includes those with a default. A rest parameter is left out. */
export function parameterCount(callback: (...values: never[]) => unknown): number {
  const code = String(callback).replace(commentOrText, '');
  const start = code.indexOf('(');
  // An arrow function with one parameter needs no parentheses.
  if (start < 0 || code.slice(0, start).includes('=>')) return callback.length;
  let [depth, list] = [0, ''];
  for (const character of code.slice(start)) {
    if (')]}'.includes(character)) depth -= 1;
    if (depth === 0 && character === ')') break;
    if (depth === 1) list += character;
    if ('([{'.includes(character)) depth += 1;
  }
  const named = list.split(',').filter((each) => !/^\s*(?:\.\.\.|$)/.test(each));
  return Math.max(callback.length, named.length);
}
