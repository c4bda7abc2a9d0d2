// Each function throws RegistryError.
import { parseJson } from '../../base/parse-json.ts';
import type { Wanted } from './decisions.ts';
import { RegistryError } from './registry-error.ts';
import type { Reference, RegistryState, Schema } from './registry-state.ts';
import { compactSchema, invalidSchema } from './schema-text.ts';

export const mediaType = 'application/vnd.schemaregistry.v1+json';

async function readBody(request: Request): Promise<Readonly<Record<string, unknown>>> {
  if (!/^application\/(\S*json|octet-stream)/i.test(request.headers.get('content-type') ?? ''))
    throw new RegistryError('unsupportedMediaType', `Send the header Content-Type: ${mediaType}`);
  const body = parseJson(await request.text());
  if (body instanceof Object) return body as Record<string, unknown>;
  throw new RegistryError('badRequest', 'The body must be a JSON object.');
}

export async function readSchema(
  request: Request,
  state: RegistryState,
): Promise<{ readonly schema: Schema; readonly wanted: Wanted }> {
  const body = await readBody(request);
  const [type, references] = [body['schemaType'] ?? 'AVRO', body['references'] ?? []];
  if (type !== 'AVRO') {
    const name = typeof type === 'string' ? type : 'this schemaType';
    throw invalidSchema(`${name} is not supported. This registry takes only AVRO.`);
  }
  if (typeof body['schema'] !== 'string')
    throw invalidSchema('the body needs a key "schema" with the schema as a string');
  if (!Array.isArray(references)) throw invalidSchema('"references" must be an array');
  refuseKeys(body, ['metadata', 'ruleSet', 'schemaTagsToAdd', 'schemaTagsToRemove']);
  const schema = compactSchema(body['schema']);
  return {
    schema: { schema, references: references.map((each) => readReference(each, state)) },
    wanted: body,
  };
}

/** Returns the body of `PUT /config`. */
export async function readConfig(request: Request): Promise<Readonly<Record<string, unknown>>> {
  const body = await readBody(request);
  refuseKeys(body, [
    'alias',
    'defaultMetadata',
    'overrideMetadata',
    'defaultRuleSet',
    'overrideRuleSet',
  ]);
  return body;
}

/** Returns the mode in the body of `PUT /mode`. */
export async function readMode(request: Request): Promise<string> {
  const mode = String((await readBody(request))['mode']).toUpperCase();
  if (mode === 'READWRITE' || mode === 'READONLY') return mode;
  if (mode === 'IMPORT' || mode === 'READONLY_OVERRIDE')
    throw new RegistryError('notPermitted', `The mode ${mode} is not supported.`);
  throw new RegistryError('invalidMode', 'Invalid mode. Valid values are READWRITE and READONLY.');
}

function refuseKeys(body: Readonly<Record<string, unknown>>, keys: readonly string[]): void {
  const unsupported = keys.find((key) => body[key] && JSON.stringify(body[key]) !== '[]');
  if (unsupported) throw new RegistryError('notPermitted', `"${unsupported}" is not supported.`);
}

/** Version -1 means the one that is the latest now. */
function readReference(given: unknown, state: RegistryState): Reference {
  const { name, subject, version } = Object(given);
  if (typeof name === 'string' && typeof subject === 'string' && Number.isInteger(version)) {
    const latest = version === -1 ? state.versionsOf(subject).at(-1)?.version : undefined;
    return { name, subject, version: latest ?? version };
  }
  throw invalidSchema('a reference needs a name, a subject and a version');
}

export function readSubject(name: string): string {
  if (/^\P{Cc}{1,500}$/u.test(name)) return name;
  const message = 'A subject has up to 500 characters, and no control characters.';
  throw new RegistryError('invalidSubject', message);
}

export function readVersion(text: string): number | 'latest' {
  if (text === 'latest' || text === '-1') return 'latest';
  if (/^[1-9]\d*$/.test(text) && Number(text) < 2 ** 31) return Number(text);
  const message = `'${text}' is not a version. Use a number from 1 to 2^31-1, or "latest".`;
  throw new RegistryError('invalidVersion', message);
}
