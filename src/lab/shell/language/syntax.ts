/** The shell's syntax tree. Words keep their quoting, since expansion depends on it. */
export interface Word {
  readonly parts: readonly WordPart[];
  /** As written, for job texts and messages. */
  readonly text: string;
}

export type WordPart =
  | LiteralPart
  | { readonly kind: 'parameter'; readonly parameter: Parameter; readonly isQuoted: boolean }
  | { readonly kind: 'command'; readonly body: Command; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly isQuoted: boolean }
  | { readonly kind: 'array'; readonly elements: readonly ArrayElement[] }
  /** A `${…}` that means nothing. It is an error only when it is expanded. */
  | { readonly kind: 'invalid'; readonly text: string }
  /** `<( … )`, `>( … )`. */
  | { readonly kind: 'process'; readonly direction: '<' | '>'; readonly body: Command };

export interface LiteralPart {
  readonly kind: 'literal';
  readonly text: string;
  readonly isQuoted: boolean;
}

/** `value` or `[subscript]=value` inside `name=(…)`. */
export type ArrayElement = Omit<Assignment, 'name'>;

/** `$name`, `${name}` and its operators. */
export interface Parameter {
  /** A variable, a digit string or one of `? $ ! # @ * - 0`. */
  readonly name: string;
  /** The text between the brackets of `${name[…]}`. */
  readonly subscript?: Word;
  /** Written without braces. */
  readonly isBare?: boolean;
  /** `${#name}`. */
  readonly isLength?: boolean;
  /** `${!name}`. */
  readonly isIndirect?: boolean;
  /** The last character of `${!prefix*}` and `${!prefix@}`. */
  readonly listsNames?: string;
  readonly operator?: ParameterOperator;
}

export interface ParameterOperator {
  /** `:-`, `-`, `:=`, `=`, `:?`, `?`, `:+`, `+`, `#`, `##`, `%`, `%%`, `/`, `//`, `/#`, `/%`, `:`, `^`, `^^`, `,`, `,,`, `@`. */
  readonly symbol: string;
  readonly operand: Word;
  /** The replacement of `/`, the length of `:`. */
  readonly second?: Word;
}

export interface Redirection {
  readonly operator: string;
  /** The number before the operator, or the operator's default. */
  readonly descriptor: number;
  /** The name in `{name}>file`: the shell chooses the descriptor. */
  readonly variable?: string;
  /** A path, a descriptor, `-`, or the content of a here-document or here-string. */
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  readonly subscript?: Word;
  readonly isAppend: boolean;
  readonly value: Word;
}

export interface ListItem {
  readonly command: Command;
  readonly isBackground: boolean;
  /** Source text, for `jobs`. */
  readonly text: string;
}

export interface CaseClause {
  readonly patterns: readonly Word[];
  readonly body: Command;
  /** `;;` ends, `;&` continues with the next body, `;;&` with the next test. */
  readonly ending: string;
}

interface Commands {
  simple: {
    assignments: readonly Assignment[];
    words: readonly Word[];
    redirections: readonly Redirection[];
    line: number;
  };
  pipeline: { commands: readonly Command[]; isNegated: boolean; isTimed: boolean };
  'and-or': { operator: '&&' | '||'; left: Command; right: Command };
  list: { items: readonly ListItem[] };
  group: { body: Command };
  subshell: { body: Command };
  redirected: { body: Command; redirections: readonly Redirection[] };
  if: { clauses: readonly { condition: Command; body: Command }[]; otherwise: Command | undefined };
  /** Without words: the positional parameters. */
  for: { variable: string; words: readonly Word[] | undefined; body: Command };
  'for-arithmetic': { start: Word; condition: Word; step: Word; body: Command; line: number };
  while: { isUntil: boolean; condition: Command; body: Command };
  case: { word: Word; clauses: readonly CaseClause[] };
  /** `text` is the body as written. */
  function: { name: string; body: Command; text: string };
  conditional: { expression: Conditional; line: number };
  arithmetic: { expression: Word; line: number };
}

export type CommandKind = keyof Commands;
export type CommandOf<K extends CommandKind> = { readonly kind: K } & Readonly<Commands[K]>;
export type Command = { [K in CommandKind]: CommandOf<K> }[CommandKind];

/** What stands between `[[` and `]]`, or between `[` and `]`. */
export type Conditional =
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Word }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Word;
      readonly right: Word;
    }
  | { readonly kind: 'not'; readonly operand: Conditional }
  | { readonly kind: 'and'; readonly left: Conditional; readonly right: Conditional }
  | { readonly kind: 'or'; readonly left: Conditional; readonly right: Conditional };

/** The text is no shell program. The message is bash's, without the `bash: line n: ` before it. */
export class ShellSyntaxError extends Error {
  override readonly name = 'ShellSyntaxError';
  readonly line: number;
  /** More input could complete the text: an interactive shell asks for another line. */
  readonly isIncomplete: boolean;
  constructor(message: string, line: number, isIncomplete = false) {
    super(message);
    this.line = line;
    this.isIncomplete = isIncomplete;
  }
}

export function literalWord(text: string, isQuoted = false): Word {
  return { parts: [{ kind: 'literal', text, isQuoted }], text };
}

/** Returns the text of a word without any quoting or expansion; undefined for other words. */
export function plainText({ parts }: Word): string | undefined {
  const [part] = parts;
  return parts.length === 1 && part?.kind === 'literal' && !part.isQuoted ? part.text : undefined;
}
