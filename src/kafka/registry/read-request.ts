// Each function throws RegistryError.
import { parseJson } from '../../base/parse-json.ts';
import { compactSchema, invalidSchema } from './avro/schema-text.ts';
import { RegistryError } from './registry-error.ts';
import type { Reference, Schema } from './registry-state.ts';

export const mediaType = 'application/vnd.schemaregistry.v1+json';

async function readBody(request: Request): Promise<Readonly<Record<string, unknown>>> {
  if (!/^application\/(\S*json|octet-stream)/i.test(request.headers.get('content-type') ?? ''))
    throw new RegistryError('unsupportedMediaType', `Send the header Content-Type: ${mediaType}`);
  const body = parseJson(await request.text());
  if (body instanceof Object) return body as Record<string, unknown>;
  throw new RegistryError('badRequest', 'The body must be a JSON object.');
}

export async function readSchema(request: Request): Promise<Schema> {
  const body = await readBody(request);
  const [type, references] = [body['schemaType'] ?? 'AVRO', body['references'] ?? []];
  if (type !== 'AVRO') {
    const name = typeof type === 'string' ? type : 'this schemaType';
    throw invalidSchema(`${name} is not supported. This registry takes only AVRO.`);
  }
  if (typeof body['schema'] !== 'string')
    throw invalidSchema('the body needs a key "schema" with the schema as a string');
  if (!Array.isArray(references)) throw invalidSchema('"references" must be an array');
  refuseKeys(body, ['metadata', 'ruleSet']);
  return { schema: compactSchema(body['schema']), references: references.map(readReference) };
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

function refuseKeys(body: Readonly<Record<string, unknown>>, keys: readonly string[]): void {
  const unsupported = keys.find((key) => body[key]);
  if (unsupported) throw new RegistryError('notPermitted', `"${unsupported}" is not supported.`);
}

function readReference(given: unknown): Reference {
  const { name, subject, version } = Object(given);
  if (typeof name === 'string' && typeof subject === 'string' && Number.isInteger(version))
    return { name, subject, version };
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
