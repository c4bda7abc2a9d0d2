export type Json = Readonly<Record<string, unknown>>;

/** An Avro type whose names are resolved. Each kind has only its own properties. */
export interface AvroType {
  /** A primitive's name, or `record`, `error`, `enum`, `fixed`, `array`, `map` or `union`. */
  readonly typeName: string;
  /** With the namespace. So are the aliases. */
  readonly name?: string;
  readonly aliases?: readonly string[];
  readonly fields?: readonly AvroField[];
  /** A union's branches. */
  readonly types?: readonly AvroType[];
  readonly itemsType?: AvroType;
  readonly valuesType?: AvroType;
  readonly symbols?: readonly string[];
  readonly default?: string | undefined;
  readonly size?: number;
  /** What does not affect the encoding, such as `doc` and `logicalType`. */
  readonly attributes?: Json;
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
  /** Undefined if the field has none. */
  readonly default: unknown;
  readonly attributes: Json;
}

export function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf('.')));
}
