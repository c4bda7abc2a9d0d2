import { type AvroType, parseAvro } from './avro/parse-avro.ts';
import { incompatibility } from './avro/resolution.ts';
import { invalidSchema } from './avro/schema-text.ts';
import { RegistryError } from './registry-error.ts';
import type { RegistryState, Schema, SchemaVersion } from './registry-state.ts';

const levels = ['BACKWARD', 'FORWARD', 'FULL']
  .flatMap((level) => [level, `${level}_TRANSITIVE`])
  .concat('NONE');
const referencesMax = 100;

/** Throws RegistryError. */
export function readLevel(given: unknown): string {
  const level = typeof given === 'string' ? given.toUpperCase() : '';
  if (levels.includes(level)) return level;
  const message = `Invalid compatibility level. Valid values are ${levels.join(', ')}.`;
  throw new RegistryError('invalidCompatibility', message);
}

/** Returns why a schema may not follow these versions under the subject's level. Throws RegistryError if it is invalid. */
export function objections(
  state: RegistryState,
  subject: string,
  schema: Schema,
  versions: readonly SchemaVersion[] = state.versionsOf(subject),
): readonly string[] {
  const next = typeOf(state, schema);
  const level = state.levelOf(subject);
  return versions.slice(level.endsWith('TRANSITIVE') ? 0 : -1).flatMap((earlier) => {
    const old = typeOf(state, earlier);
    const backward = /^(BACKWARD|FULL)/.test(level) && incompatibility(next, old);
    const forward = /^(FORWARD|FULL)/.test(level) && incompatibility(old, next);
    return [
      backward ? `The new schema cannot read version ${earlier.version}: ${backward}` : [],
      forward ? `Version ${earlier.version} cannot read the new schema: ${forward}` : [],
    ].flat();
  });
}

function typeOf(state: RegistryState, schema: Schema): AvroType {
  const seen = new Set<number>();
  const referencedBy = ({ references }: Schema): readonly string[] =>
    references.flatMap(({ subject, version }) => {
      const found = state.versionsOf(subject).find((each) => each.version === version);
      if (found === undefined)
        throw invalidSchema(
          `it refers to version ${version} of '${subject}', which does not exist`,
        );
      if (seen.has(found.id)) return [];
      if (referencesMax < seen.add(found.id).size)
        throw invalidSchema(`it refers to more than ${referencesMax} schemas`);
      return [...referencedBy(found), found.schema];
    });
  return parseAvro(schema.schema, referencedBy(schema));
}
