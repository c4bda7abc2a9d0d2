/// <reference path="../../../base/avsc-types.d.ts" />
import avsc from 'avsc/lib/types.js';
import { invalidSchema } from './schema-text.ts';

/** What the registry reads of avsc's types. Each kind has only its own properties. */
export interface AvroType {
  readonly typeName: string;
  /** With the namespace. */
  readonly name?: string;
  readonly aliases?: readonly string[];
  readonly fields?: readonly AvroField[];
  /** A union's branches. */
  readonly types?: readonly AvroType[];
  readonly itemsType?: AvroType;
  readonly valuesType?: AvroType;
  readonly symbols?: readonly string[];
  readonly default?: string;
  readonly size?: number;
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
}

interface DeclaredField {
  readonly default?: unknown;
  readonly aliases?: unknown;
}

const prepared = new WeakSet<object>();
const withDefault = new WeakSet<AvroField>();

/** `referenced` holds the schemas that define other named types, each after those that it needs. Throws RegistryError. */
export function parseAvro(schema: string, referenced: readonly string[] = []): AvroType {
  const registry: object = Object.create(null);
  const parse = (text: string) =>
    avsc.Type.forSchema(JSON.parse(text), { registry, noAnonymousTypes: true, typeHook });
  try {
    for (const text of referenced) parse(text);
    return parse(schema) as AvroType;
  } catch (error) {
    throw invalidSchema((error as Error).message);
  }
}

export function hasDefault(field: AvroField): boolean {
  return withDefault.has(field);
}

function typeHook(schema: { fields?: unknown }, options: object): AvroType | undefined {
  if (!Array.isArray(schema.fields) || prepared.has(schema)) return undefined;
  const declared: readonly DeclaredField[] = schema.fields;
  const record = { ...schema, fields: declared.map(forAvsc) };
  prepared.add(record);
  const type = avsc.Type.forSchema(record, options) as AvroType;
  for (const [index, field] of type.fields?.entries() ?? [])
    if (declared[index]?.default !== undefined) withDefault.add(field);
  return type;
}

/** avsc refuses a long beyond 2^53, and the defaults of nested records can take it exponential time. */
function forAvsc(field: DeclaredField): DeclaredField {
  if (!Array.isArray(field.aliases ?? [])) throw new TypeError('aliases must be an array');
  const value = field.default;
  const isRisky =
    value instanceof Object || (typeof value === 'number' && 2 ** 52 < Math.abs(value));
  return isRisky ? { ...field, default: undefined } : field;
}
