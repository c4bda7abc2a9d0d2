import { AvroError } from '../avro/avro-error.ts';
import type { AvroType } from '../avro/avro-type.ts';
import { parseAvro } from '../avro/parse-avro.ts';
import { printAvro } from '../avro/print-avro.ts';
import { RegistryError } from './registry-error.ts';
import type { RegistryState, Schema, SchemaVersion } from './registry-state.ts';
import { invalidSchema, normalForm, withDigitsOf } from './schema-text.ts';

interface Identity {
  /** Equal for schemas that differ only in layout. */
  readonly spelling: string;
  /** Equal for schemas that Avro's Java library prints alike. */
  readonly meaning: string;
}

const referencesMax = 100;
const identities = new WeakMap<Schema, Identity>();

/**
 * Returns the last version with this schema. Earlier releases gave each spelling of a schema its own id, so a version
 * with the same spelling comes first.
 */
export function findSame(
  state: RegistryState,
  versions: readonly SchemaVersion[],
  schema: Schema,
): SchemaVersion | undefined {
  const { spelling, meaning } = identityOf(state, schema);
  const same = versions.filter((each) => identityOf(state, each).meaning === meaning);
  return same.findLast((each) => identityOf(state, each).spelling === spelling) ?? same.at(-1);
}

/** Parses a schema with those that it refers to. Throws AvroError or RegistryError. */
export function typeOf(state: RegistryState, schema: Schema, { isNew = false } = {}): AvroType {
  return parseAvro(schema.schema, referencedBy(state, schema), { isNew });
}

/** Returns a schema's text with the types of its references defined in place. Throws like `typeOf`. */
export function resolvedText(state: RegistryState, schema: Schema): string {
  if (schema.references.length === 0) return schema.schema;
  const printed = JSON.stringify(printAvro(typeOf(state, schema)));
  return withDigitsOf([schema.schema, ...referencedBy(state, schema)], printed);
}

function identityOf(state: RegistryState, schema: Schema): Identity {
  const known = identities.get(schema);
  if (known !== undefined) return known;
  const references = JSON.stringify(schema.references);
  const spelling = normalForm(schema.schema) + references;
  try {
    const meaning = normalForm(JSON.stringify(printAvro(typeOf(state, schema)))) + references;
    identities.set(schema, { spelling, meaning });
    return { spelling, meaning };
  } catch (error) {
    // A lookup may ask for an invalid schema. It equals only itself.
    if (!(error instanceof AvroError || error instanceof RegistryError)) throw error;
    return { spelling, meaning: spelling };
  }
}

/** Returns the texts of all schemas that this one refers to, each after those that it needs. */
function referencedBy(
  state: RegistryState,
  schema: Schema,
  seen = new Set<number>(),
): readonly string[] {
  // A soft-deleted version may refer to another one.
  const withDeleted = 'deleted' in schema && schema.deleted === true;
  return schema.references.flatMap(({ subject, version }) => {
    const found = state.versionsOf(subject, withDeleted).find((each) => each.version === version);
    if (found === undefined)
      throw invalidSchema(`it refers to version ${version} of '${subject}', which does not exist`);
    if (seen.has(found.id)) return [];
    if (referencesMax < seen.add(found.id).size)
      throw invalidSchema(`it refers to more than ${referencesMax} schemas`);
    return [...referencedBy(state, found, seen), found.schema];
  });
}
