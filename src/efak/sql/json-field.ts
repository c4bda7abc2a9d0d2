import { parse, stringify } from 'lossless-json';
import { toExact, type Value } from './expression.ts';

/** Parses JSON and keeps all digits of whole numbers. Returns undefined for other text. */
export function parsed(value: Value): unknown {
  const text = String(value);
  try {
    // The built-in parser is faster, and it is exact for up to 15 digits.
    if (!/\d{16}/.test(text)) return JSON.parse(text);
    return parse(text, null, { parseNumber: toExact, onDuplicateKey: ({ newValue }) => newValue });
  } catch {
    return undefined;
  }
}

/** Returns a field by its name, or by a path such as `$.items[0].id`. Objects and arrays stay JSON texts. */
export function propertyOf(object: unknown, name: string): Value {
  const direct = childOf(object, name);
  const value = direct === undefined ? stepsOf(name).reduce(childOf, object) : direct;
  if (value === undefined || value === null) return null;
  return typeof value === 'object' ? (stringify(value) ?? null) : (value as Value);
}

/** False for the wildcards, filters and quoted steps of JSONPath. */
export function isSupportedPath(name: string): boolean {
  return (
    !name.includes('[*]') && (!/^\$[.[]/.test(name) || /^\$(\.[^.[\]*"]+|\[\d+\])+$/.test(name))
  );
}

function stepsOf(path: string): readonly string[] {
  return path
    .replace(/\[(\d+)\]/g, '.$1')
    .replace(/^\$?\./, '')
    .split('.');
}

/** Names such as `constructor` must not reach JavaScript's own. */
function childOf(object: unknown, name: string): unknown {
  const isThere = typeof object === 'object' && object !== null && Object.hasOwn(object, name);
  return isThere ? (object as Readonly<Record<string, unknown>>)[name] : undefined;
}
