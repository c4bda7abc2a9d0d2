import { RegistryError } from './registry-error.ts';

const schemaBytesMax = 262_144;
const nestingMax = 128;
const jsonString = /"(?:[^"\\]|\\.)*"/g;

/** Returns a schema's JSON without white space. Numbers keep all their digits. Throws RegistryError. */
export function compactSchema(given: string): string {
  if (schemaBytesMax < new TextEncoder().encode(given.trim()).length)
    throw new RegistryError('schemaTooLarge', `A schema may have up to ${schemaBytesMax} bytes.`);
  const text = withoutComments(given.trim());
  try {
    JSON.parse(text);
  } catch (error) {
    throw invalidSchema(`it is not JSON (${(error as Error).message})`);
  }
  let depth = 0;
  for (const [bracket] of text.replace(jsonString, '').matchAll(/[[\]{}]/g)) {
    depth += '[{'.includes(bracket) ? 1 : -1;
    if (nestingMax < depth) throw invalidSchema(`it is nested more than ${nestingMax} levels deep`);
  }
  return text.replace(new RegExp(`(${jsonString.source})|\\s+`, 'g'), '$1');
}

/** Java's Avro allows comments, such as a licence. Spaces replace them, so that errors have the right position. */
function withoutComments(text: string): string {
  // An unclosed string or comment matches too. Otherwise the search would take quadratic time.
  return text.replace(/"(?:[^"\\]|\\.)*"?|(\/\/[^\r\n]*|\/\*.*?\*\/)|\/\*.*/gs, (whole, comment) =>
    comment === undefined ? whole : whole.replace(/[^\n]/g, ' '),
  );
}

/** Returns the same text for schemas that differ only in the order of their keys, or as `{"type":"int"}` from `"int"`. */
export function normalForm(schema: string): string {
  return JSON.stringify(JSON.parse(schema), (key, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    const isBareType = key !== 'default' && entries.length === 1 && 'type' in value;
    return isBareType ? value.type : Object.fromEntries(entries);
  });
}

/** Gives the integers in `printed` the digits that they have in `sources`. JavaScript rounds those beyond 2^53. */
export function withDigitsOf(sources: readonly string[], printed: string): string {
  const longs = new RegExp(`${jsonString.source}|(?<![\\d.])(\\d{16,19})(?![\\d.e])`, 'g');
  const found = sources.flatMap((source) =>
    [...source.matchAll(longs)].flatMap(([, digits]) => digits ?? []),
  );
  const exact = new Map(found.map((digits) => [Number(digits), digits]));
  return printed.replace(longs, (whole, digits) => exact.get(Number(digits)) ?? whole);
}

export function invalidSchema(reason: string): RegistryError {
  return new RegistryError('invalidSchema', `Invalid schema: ${reason.slice(0, 500)}`);
}
