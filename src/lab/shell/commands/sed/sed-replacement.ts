export interface Substitution {
  /** Undefined: the last one used. */
  readonly regex: RegExp | undefined;
  readonly replacement: Replacement;
  /** Letters such as `g` and `p`. */
  readonly flags: string;
  /** The first match that is replaced. */
  readonly occurrence: number;
  /** Of the flag `w`. */
  readonly file: string | undefined;
}

/** Returns the replacement for a match and its groups. */
export type Replacement = (groups: readonly string[]) => string;

/** Reads the replacement of `s`: `&`, `\1`, `\n`, and `\U`, `\L`, `\E`, `\u`, `\l` for upper and lower case. */
export function parseReplacement(text: string): Replacement {
  const parts = text.match(/\\x[\da-fA-F]{2}|\\[\s\S]|&|[^\\&]+/g) ?? [];
  return (groups) => {
    let result = '';
    /** For all that follows, and for the next letter. */
    let [mode, once] = ['', ''];
    for (const part of parts) {
      const code = part.startsWith('\\') ? part.charAt(1) : '';
      mode = /[ULE]/.test(code) ? code : mode;
      once = /[ul]/.test(code) ? code.toUpperCase() : once;
      const piece = changeCase(textOf(part, code, groups), mode);
      result += changeCase(piece.charAt(0), once) + piece.slice(1);
      once = piece === '' ? once : '';
    }
    return result;
  };
}

function textOf(part: string, code: string, groups: readonly string[]): string {
  if (/[ULEul]/.test(code)) return '';
  if (/^\\x../.test(part)) return String.fromCharCode(Number.parseInt(part.slice(2), 16));
  if (part === '&') return groups[0] ?? '';
  if (/\d/.test(code)) return groups[Number(code)] ?? '';
  return code === '' ? part : ({ n: '\n', t: '\t', r: '\r' }[code] ?? code);
}

function changeCase(text: string, mode: string): string {
  if (mode === 'U') return text.toUpperCase();
  return mode === 'L' ? text.toLowerCase() : text;
}
