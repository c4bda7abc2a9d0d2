import { AvroError } from './avro-error.ts';
import type { AvroType } from './avro-type.ts';

/** By the reader's type: the other types that it can read. */
const promotions: Readonly<Record<string, readonly string[]>> = {
  long: ['int'],
  float: ['int', 'long'],
  double: ['int', 'long', 'float'],
  bytes: ['string'],
  string: ['bytes'],
};
const comparisonsMax = 200_000;
/** Named types can form a longer chain than the JSON's nesting. */
const depthMax = 500;

/**
 * Returns the first reason why `reader` cannot read all data of `writer`, by "Schema Resolution" in Avro's specification.
 * Reasons start with their name in Java's SchemaCompatibility.
 */
export function incompatibility(reader: AvroType, writer: AvroType): string | undefined {
  return new Resolution().compare(reader, writer, []);
}

type Path = readonly string[];

class Resolution {
  /** By reader and writer. A pair that is still being compared counts as compatible, which ends a recursion. */
  readonly #results = new Map<AvroType, Map<AvroType, string | undefined>>();
  #comparisons = 0;

  compare(reader: AvroType, writer: AvroType, path: Path): string | undefined {
    this.#comparisons += 1;
    if (comparisonsMax < this.#comparisons || depthMax < path.length)
      throw new AvroError('it is too complex to compare with an earlier version');
    const results = this.#results.get(reader) ?? new Map<AvroType, string | undefined>();
    if (!results.has(writer)) {
      this.#results.set(reader, results.set(writer, undefined));
      results.set(writer, this.#resolve(reader, writer, path));
    }
    return results.get(writer);
  }

  #resolve(reader: AvroType, writer: AvroType, path: Path): string | undefined {
    if (writer.types) return firstOf(writer.types, (each) => this.compare(reader, each, path));
    if (reader.types) {
      if (reader.types.some((each) => this.compare(each, writer, path) === undefined)) return;
      return reason('MISSING_UNION_BRANCH', path, `no branch can read ${nameOf(writer)}`);
    }
    const mismatch = `${nameOf(reader)} cannot read ${nameOf(writer)}`;
    if (kindOf(reader) !== kindOf(writer)) {
      const isPromoted = promotions[reader.typeName]?.includes(writer.typeName);
      return isPromoted ? undefined : reason('TYPE_MISMATCH', path, mismatch);
    }
    if (!hasNameOf(reader, writer)) return reason('NAME_MISMATCH', path, mismatch);
    if (reader.size !== writer.size)
      return reason('FIXED_SIZE_MISMATCH', path, `${reader.size} bytes instead of ${writer.size}`);
    const [read, written] = [reader, writer].map((each) => each.itemsType ?? each.valuesType);
    if (read && written) return this.compare(read, written, [...path, '*']);
    return missingSymbols(reader, writer, path) ?? this.#resolveFields(reader, writer, path);
  }

  #resolveFields(reader: AvroType, writer: AvroType, path: Path): string | undefined {
    const written = new Map(writer.fields?.map(({ name, type }) => [name, type]));
    return firstOf(reader.fields ?? [], (field) => {
      const at = [...path, field.name];
      const type = firstOf([field.name, ...field.aliases], (name) => written.get(name));
      if (type !== undefined) return this.compare(field.type, type, at);
      if (field.default !== undefined) return undefined;
      const text = 'the data lacks this field, and it has no default';
      return reason('READER_FIELD_MISSING_DEFAULT_VALUE', at, text);
    });
  }
}

function missingSymbols(reader: AvroType, writer: AvroType, path: Path): string | undefined {
  const known = new Set(reader.symbols);
  const missing = writer.symbols?.filter((symbol) => !known.has(symbol)) ?? [];
  if (missing.length === 0 || reader.default !== undefined) return undefined;
  return reason('MISSING_ENUM_SYMBOLS', path, `the enum has no default and lacks ${missing}`);
}

/** The namespace counts only in an alias. */
function hasNameOf({ name = '', aliases = [] }: AvroType, { name: other = '' }: AvroType): boolean {
  return name.split('.').at(-1) === other.split('.').at(-1) || aliases.includes(other);
}

function kindOf({ typeName }: AvroType): string {
  return typeName === 'error' ? 'record' : typeName;
}

function nameOf({ name, typeName }: AvroType): string {
  return name ?? typeName;
}

function reason(kind: string, path: Path, text: string): string {
  return `${kind} at /${path.join('/')}: ${text}`;
}

function firstOf<T, R>(items: readonly T[], look: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const found = look(item);
    if (found !== undefined) return found;
  }
  return undefined;
}
