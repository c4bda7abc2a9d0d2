import { AvroError } from './avro-error.ts';
import { type AvroField, type AvroType, type Json, namespaceOf } from './avro-type.ts';
import { checkDefault } from './defaults.ts';

const primitives = 'null boolean int long float double bytes string'.split(' ');
const typeKeys = 'type name namespace aliases doc fields symbols items values size'.split(' ');
const fieldKeys = 'type name aliases doc default order'.split(' ');
/** Java checks each UTF-16 unit, so a letter beyond U+FFFF is none. */
const namePattern = /^(?!.*[\u{10000}-\u{10ffff}])[\p{L}_][\p{L}\p{Nd}_]*$/u;
const javaDouble = /^[-+]?(NaN|Infinity|(\d+\.?\d*|\.\d+)(e[-+]?\d+)?)$/i;

/**
 * Parses a schema by the rules of Avro's Java library 1.12.0. `referenced` holds the schemas that define other named
 * types. Only a new schema has its defaults checked, because earlier releases stored some invalid ones. Throws
 * AvroError.
 */
export function parseAvro(
  schema: string,
  referenced: readonly string[] = [],
  { isNew = false } = {},
): AvroType {
  const parser = new Parser();
  for (const text of referenced) parser.parse(JSON.parse(text), '');
  const ownFrom = parser.fields.length;
  const type = parser.parse(JSON.parse(schema), '');
  parser.requireDefinitions();
  if (isNew) parser.fields.slice(ownFrom).forEach(checkDefault);
  return type;
}

class Parser {
  readonly fields: AvroField[] = [];
  readonly #defined = new Map<string, AvroType>();
  /** The types that are used before their definition, which then fills them in. */
  readonly #awaited = new Map<string, AvroType>();

  parse(json: unknown, namespace: string): AvroType {
    if (typeof json === 'string') return this.#find(json, namespace);
    if (Array.isArray(json)) return unionOf(json.map((each) => this.parse(each, namespace)));
    const node = objectOf(json, 'a type');
    const typeName = textAt(node, 'type');
    if (['record', 'error', 'enum', 'fixed'].includes(typeName))
      return this.#define(node, typeName, namespace);
    const attributes = without(node, typeKeys);
    if (typeName === 'array')
      return { typeName, attributes, itemsType: this.parse(required(node, 'items'), namespace) };
    if (typeName === 'map')
      return { typeName, attributes, valuesType: this.parse(required(node, 'values'), namespace) };
    return primitives.includes(typeName)
      ? { typeName, attributes }
      : this.#find(typeName, namespace);
  }

  requireDefinitions(): void {
    for (const name of this.#awaited.keys()) throw new AvroError(`undefined type name: ${name}`);
  }

  #find(given: string, namespace: string): AvroType {
    if (primitives.includes(given)) return { typeName: given };
    const name = given.includes('.') || namespace === '' ? given : `${namespace}.${given}`;
    const known = this.#defined.get(name) ?? this.#defined.get(given) ?? this.#awaited.get(name);
    if (known !== undefined) return known;
    const awaited = { typeName: 'record', name };
    this.#awaited.set(name, awaited);
    return awaited;
  }

  #define(node: Json, typeName: string, outer: string): AvroType {
    const given = node['namespace'];
    const name = fullNameOf(textAt(node, 'name'), typeof given === 'string' ? given : outer);
    for (const part of name.split('.')) requireName(part);
    if (primitives.includes(name)) throw new AvroError(`a type may not be named ${name}`);
    const namespace = namespaceOf(name);
    const aliases = aliasesOf(node).map((alias) => fullNameOf(alias, namespace));
    const ownKeys = typeName === 'enum' ? [...typeKeys, 'default'] : typeKeys;
    const attributes = { ...docOf(node), ...without(node, ownKeys) };
    const parts = {
      ...{ typeName, name, aliases: [...new Set(aliases)], attributes },
      ...(typeName === 'enum' && symbolsOf(node)),
      ...(typeName === 'fixed' && { size: sizeOf(node) }),
    };
    const earlier = this.#defined.get(name);
    if (earlier !== undefined) return requireSame(earlier, parts);
    const type = Object.assign(this.#awaited.get(name) ?? {}, parts);
    this.#awaited.delete(name);
    this.#defined.set(name, type);
    const isRecord = typeName === 'record' || typeName === 'error';
    return isRecord ? Object.assign(type, { fields: this.#fieldsOf(node, namespace) }) : type;
  }

  #fieldsOf(record: Json, namespace: string): readonly AvroField[] {
    const fields = arrayAt(record, 'fields').map((json) => {
      const node = objectOf(json, 'a field');
      const name = requireName(textAt(node, 'name'));
      const type = this.parse(required(node, 'type'), namespace);
      const attributes = { ...docOf(node), ...orderOf(node), ...without(node, fieldKeys) };
      const field = {
        name,
        type,
        aliases: aliasesOf(node),
        default: defaultOf(node, type),
        attributes,
      };
      this.fields.push(field);
      return field;
    });
    requireDistinct(
      'field',
      fields.map(({ name }) => name),
    );
    return fields;
  }
}

function unionOf(types: readonly AvroType[]): AvroType {
  if (types.some((each) => each.types)) throw new AvroError('a union may not contain a union');
  requireDistinct(
    'branch of a union',
    types.map(({ name, typeName }) => name ?? typeName),
  );
  return { typeName: 'union', types };
}

/** An enum or a fixed type without attributes of its own may be defined again. The first definition counts. */
function requireSame(earlier: AvroType, again: AvroType): AvroType {
  const textOf = ({ typeName, symbols, size }: AvroType) =>
    JSON.stringify([typeName, symbols, size]);
  const isPlain = Object.keys(earlier.attributes ?? {}).every((key) => key === 'doc');
  const mayRepeat = isPlain && (again.typeName === 'enum' || again.typeName === 'fixed');
  if (mayRepeat && textOf(earlier) === textOf(again)) return earlier;
  throw new AvroError(`duplicate type name: ${again.name}`);
}

function symbolsOf(node: Json): Pick<AvroType, 'symbols' | 'default'> {
  const symbols = arrayAt(node, 'symbols').map(requireName);
  requireDistinct('symbol', symbols);
  const fallback = typeof node['default'] === 'string' ? node['default'] : undefined;
  if (fallback === undefined || symbols.includes(fallback)) return { symbols, default: fallback };
  throw new AvroError(`the default ${fallback} is not a symbol of its enum`);
}

function sizeOf({ size }: Json): number {
  if (typeof size === 'number' && Number.isInteger(size) && size >= 0 && size < 2 ** 31 - 8)
    return size;
  throw new AvroError('a fixed type needs a size');
}

/** The default of a float or a double may be a text, which is the only way to write NaN. */
function defaultOf({ default: value }: Json, { typeName }: AvroType): unknown {
  const isFloating = typeName === 'float' || typeName === 'double';
  return isFloating && typeof value === 'string' && javaDouble.test(value.trim())
    ? Number(value)
    : value;
}

function orderOf({ order = 'ascending' }: Json): Json {
  const name = typeof order === 'string' ? order.toLowerCase() : '';
  if (name === 'descending' || name === 'ignore') return { order: name };
  if (name === 'ascending') return {};
  throw new AvroError(`invalid order: ${JSON.stringify(order)}`);
}

function docOf({ doc }: Json): Json {
  return typeof doc === 'string' ? { doc } : {};
}

function aliasesOf(node: Json): readonly string[] {
  const aliases = node['aliases'] ?? [];
  if (Array.isArray(aliases) && aliases.every((each) => typeof each === 'string'))
    return [...new Set(aliases)];
  throw new AvroError('aliases must be an array of strings');
}

/** A name with a dot has its own namespace. With a leading dot, it has none. */
function fullNameOf(name: string, namespace: string): string {
  const own = name.includes('.') ? namespaceOf(name) : namespace;
  const short = requireName(name.slice(name.lastIndexOf('.') + 1));
  return own === '' ? short : `${own}.${short}`;
}

function requireName(name: unknown): string {
  if (typeof name === 'string' && namePattern.test(name)) return name;
  throw new AvroError(`invalid name: ${JSON.stringify(name)}`);
}

function requireDistinct(kind: string, names: readonly string[]): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw new AvroError(`duplicate ${kind}: ${name}`);
    seen.add(name);
  }
}

function objectOf(json: unknown, kind: string): Json {
  if (json instanceof Object && !Array.isArray(json)) return json as Json;
  throw new AvroError(`${JSON.stringify(json)} is not ${kind}`);
}

function required(node: Json, key: string): unknown {
  if (node[key] !== undefined) return node[key];
  throw new AvroError(`"${key}" is missing in ${JSON.stringify(node)}`);
}

function textAt(node: Json, key: string): string {
  const value = required(node, key);
  if (typeof value === 'string') return value;
  throw new AvroError(`"${key}" must be a string in ${JSON.stringify(node)}`);
}

function arrayAt(node: Json, key: string): readonly unknown[] {
  const value = required(node, key);
  if (Array.isArray(value)) return value;
  throw new AvroError(`"${key}" must be an array in ${JSON.stringify(node)}`);
}

function without(node: Json, keys: readonly string[]): Json {
  return Object.fromEntries(Object.entries(node).filter(([key]) => !keys.includes(key)));
}
