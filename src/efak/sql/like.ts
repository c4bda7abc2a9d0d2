/** Unicode's noncharacters stand for the wildcards, so that `\%` and `\_` can be plain text. */
const anyText = '\uffff';
const anyCharacter = '\ufffe';

/**
 * Whether a text matches a pattern of LIKE: `%` stands for any text, `_` for one character. Searches
 * the parts between `%` from left to right, so the time does not grow exponentially.
 */
export function isLike(text: string, pattern: string): boolean {
  const parts = pattern
    .replace(
      /\\([%_])|[%_]/g,
      (wildcard, plain?: string) => plain ?? (wildcard === '%' ? anyText : anyCharacter),
    )
    .split(anyText);
  const [first = '', ...others] = parts;
  if (others.length === 0) return text.length === first.length && matchesAt(text, first, 0);
  const last = others.pop() ?? '';
  const end = text.length - last.length;
  if (end < first.length || !matchesAt(text, first, 0) || !matchesAt(text, last, end)) return false;
  let at = first.length;
  for (const part of others) {
    at = indexOfPart(text, part, at);
    if (at < 0 || end < at + part.length) return false;
    at += part.length;
  }
  return true;
}

function indexOfPart(text: string, part: string, from: number): number {
  if (!part.includes(anyCharacter)) return text.indexOf(part, from);
  for (let at = from; at + part.length <= text.length; at += 1) {
    if (matchesAt(text, part, at)) return at;
  }
  return -1;
}

function matchesAt(text: string, part: string, at: number): boolean {
  for (let index = 0; index < part.length; index += 1) {
    const wanted = part[index];
    if (wanted !== anyCharacter && wanted !== text[at + index]) return false;
  }
  return true;
}
