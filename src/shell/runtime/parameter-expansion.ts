import { compilePattern, patternSource } from '../language/pattern.ts';
import type { Parameter, ParameterOperator, Word } from '../language/syntax.ts';
import { ShellExit } from './control-flow.ts';
import type { Environment } from './environment.ts';
import { evaluate, parameterList, parameterValue } from './parameters.ts';
import { quoteSingle } from './quoting.ts';

/** How an operator's operand is expanded; given by the expander. */
interface WordExpander {
  toText(env: Environment, word: Word): Promise<string>;
  toPattern(env: Environment, word: Word): Promise<string>;
}

interface ListValue {
  readonly kind: 'list';
  readonly items: readonly string[];
  /** `$*`: the items become one text inside quotes. */
  readonly isJoined: boolean;
}

/** A parameter's value: one text, a list (`$@`, `${a[@]}`), or the operand that takes its place. */
export type ParameterValue =
  | { readonly kind: 'text'; readonly text: string }
  | ListValue
  | { readonly kind: 'word'; readonly word: Word };

type RawValue = { readonly kind: 'text'; readonly text: string | undefined } | ListValue;

export async function expandParameter(
  env: Environment,
  parameter: Parameter,
  expander: WordExpander,
): Promise<ParameterValue> {
  const { name, operator, subscript } = parameter;
  const index = subscript && (await expander.toText(env, subscript));
  if (parameter.isIndirect === true) {
    if (index === '@' || index === '*') return listKeys(env, name, index);
    const target = { name: parameterValue(env, name) ?? '', ...(operator && { operator }) };
    return expandParameter(env, target, expander);
  }
  const value = readValue(env, name, index);
  if (operator !== undefined && /^:?[-=?+]$/.test(operator.symbol))
    return withDefault(env, { name, operator, value }, expander);
  if (env.options.nounset && value.kind === 'text' && value.text === undefined)
    await refuseUnset(env, parameter);
  if (parameter.isLength === true) return lengthOf(value);
  return operator === undefined ? textOf(value) : change(env, { name, operator, value }, expander);
}

/** `${!array[@]}`. */
function listKeys(env: Environment, name: string, index: string): ListValue {
  const items = [...env.variables.elements(name).keys()].map(String);
  return { kind: 'list', items, isJoined: index === '*' };
}

/** `set -u`. */
async function refuseUnset(env: Environment, { name, subscript }: Parameter): Promise<never> {
  const shown = subscript === undefined ? name : `${name}[${subscript.text}]`;
  await env.complain(`${/^\d+$/.test(shown) ? `$${shown}` : shown}: unbound variable`);
  throw new ShellExit(127, { isFailure: true });
}

function lengthOf(value: RawValue): ParameterValue {
  const { length } = value.kind === 'list' ? value.items : [...(value.text ?? '')];
  return { kind: 'text', text: String(length) };
}

interface Change {
  readonly name: string;
  readonly operator: ParameterOperator;
  readonly value: RawValue;
}

/** Applies an operator that changes the value, such as `#` or `/`. */
async function change(env: Environment, parts: Change, expander: WordExpander) {
  const { operator, value } = parts;
  if (operator.symbol === ':') return slice(env, parts, expander);
  const transform = await transformation(env, operator, expander);
  if (value.kind === 'list') return { ...value, items: value.items.map(transform) };
  return { kind: 'text', text: transform(value.text ?? '') } as const;
}

function textOf(value: RawValue): ParameterValue {
  return value.kind === 'list' ? value : { kind: 'text', text: value.text ?? '' };
}

function readValue(env: Environment, name: string, index: string | undefined): RawValue {
  const list = /^[@*]$/.exec(index ?? name)?.[0];
  if (list !== undefined)
    return { kind: 'list', items: parameterList(env, name), isJoined: list === '*' };
  if (index === undefined && name !== 'PIPESTATUS')
    return { kind: 'text', text: parameterValue(env, name) };
  const at = Number(evaluate(env, index ?? '0'));
  if (name === 'PIPESTATUS') return { kind: 'text', text: env.pipeStatus.at(at)?.toString() };
  const elements = env.variables.elements(name);
  return {
    kind: 'text',
    text: elements.get(at < 0 ? Math.max(-1, ...elements.keys()) + 1 + at : at),
  };
}

function isUnset(value: RawValue, emptyCounts: boolean): boolean {
  if (value.kind === 'list' && value.items.length === 0) return true;
  const text = value.kind === 'list' ? value.items.join(' ') : value.text;
  return text === undefined || (emptyCounts && text === '');
}

/** Applies `-`, `=`, `?` or `+`, which look at whether the parameter is set. */
async function withDefault(
  env: Environment,
  { name, operator, value }: Change,
  expander: WordExpander,
): Promise<ParameterValue> {
  const { symbol, operand } = operator;
  const isAlternative = symbol.endsWith('+');
  if (isUnset(value, symbol.startsWith(':')) === isAlternative)
    return isAlternative && value.kind === 'text' ? { kind: 'text', text: '' } : textOf(value);
  if (/[-+]$/.test(symbol)) return { kind: 'word', word: operand };
  const text = await expander.toText(env, operand);
  if (symbol.endsWith('=')) {
    env.variables.set(name, text);
    return { kind: 'text', text };
  }
  const usual = `parameter ${symbol.startsWith(':') ? 'null or ' : ''}not set`;
  await env.complain(`${name}: ${text || usual}`);
  throw new ShellExit(127, { isFailure: true });
}

async function transformation(
  env: Environment,
  { symbol, operand, second }: ParameterOperator,
  expander: WordExpander,
): Promise<(text: string) => string> {
  const pattern = await expander.toPattern(env, operand);
  if (/^[#%]/.test(symbol)) return (text) => removeEnd(text, pattern, symbol);
  if (symbol === '@') return (text) => (operand.text === 'Q' ? quoteSingle(text) : text);
  if (/^[,^]/.test(symbol)) {
    const matcher = compilePattern(pattern === '' ? '?' : pattern);
    const change = (letter: string) =>
      symbol.startsWith('^') ? letter.toUpperCase() : letter.toLowerCase();
    const isChanged = (letter: string, index: number) =>
      (index === 0 || symbol.length === 2) && matcher.test(letter);
    return (text) =>
      Array.from(text, (letter, index) =>
        isChanged(letter, index) ? change(letter) : letter,
      ).join('');
  }
  const replacement = second ? await expander.toText(env, second) : '';
  if (pattern === '') return (text) => (symbol === '/#' ? replacement : '') + text;
  const source = patternSource(pattern);
  const anchored = { '/#': `^${source}`, '/%': `${source}$` }[symbol] ?? source;
  const matcher = new RegExp(anchored, symbol === '//' ? 'gsu' : 'su');
  return (text) => text.replace(matcher, () => replacement);
}

/** `#` and `%` remove the shortest match at the start or the end, `##` and `%%` the longest. */
function removeEnd(text: string, pattern: string, symbol: string): string {
  const matcher = compilePattern(pattern);
  const isStart = symbol.startsWith('#');
  const lengths = Array.from({ length: text.length + 1 }, (_, length) => length);
  for (const length of symbol.length === 2 ? lengths.reverse() : lengths) {
    const at = isStart ? length : text.length - length;
    const [part, rest] = isStart
      ? [text.slice(0, at), text.slice(at)]
      : [text.slice(at), text.slice(0, at)];
    if (matcher.test(part)) return rest;
  }
  return text;
}

/** `${name:offset:length}`. Of `$@`, `$0` counts, too. */
async function slice(
  env: Environment,
  { name, operator, value }: Change,
  expander: WordExpander,
): Promise<ParameterValue> {
  const offset = Number(evaluate(env, await expander.toText(env, operator.operand)));
  const { second } = operator;
  const length = second && Number(evaluate(env, await expander.toText(env, second)));
  const isPositional = name === '@' || name === '*';
  const list = value.kind === 'list' ? value.items : [...(value.text ?? '')];
  const all = isPositional ? [env.name, ...list] : list;
  const start = offset < 0 ? all.length + offset : offset;
  const end = length !== undefined && 0 <= length ? start + length : all.length + (length ?? 0);
  const items = start < 0 ? [] : all.slice(start, Math.max(start, end));
  return value.kind === 'list' ? { ...value, items } : { kind: 'text', text: items.join('') };
}
