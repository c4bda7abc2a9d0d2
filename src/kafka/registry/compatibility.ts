import { incompatibility } from '../avro/resolution.ts';
import { RegistryError } from './registry-error.ts';
import type { RegistryState, Schema, SchemaVersion } from './registry-state.ts';
import { typeOf } from './schema-identity.ts';

const levels = ['BACKWARD', 'FORWARD', 'FULL']
  .flatMap((level) => [level, `${level}_TRANSITIVE`])
  .concat('NONE');

/** Throws RegistryError. */
export function readLevel(given: unknown): string {
  const level = typeof given === 'string' ? given.toUpperCase() : '';
  if (levels.includes(level)) return level;
  const message = `Invalid compatibility level. Valid values are ${levels.join(', ')}.`;
  throw new RegistryError('invalidCompatibility', message);
}

/** Returns why a schema may not follow these versions under the subject's level. Throws like `typeOf`. */
export function objections(
  state: RegistryState,
  subject: string,
  schema: Schema,
  versions: readonly SchemaVersion[] = state.versionsOf(subject),
): readonly string[] {
  const next = typeOf(state, schema, { isNew: true });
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
