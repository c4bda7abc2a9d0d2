import { objections, readLevel } from './compatibility.ts';
import { deleteSubject, deleteVersion, register, setLevel } from './decisions.ts';
import type { KafkaStore } from './kafka-store.ts';
import { readConfig, readSchema, readSubject, readVersion } from './read-request.ts';
import { RegistryError } from './registry-error.ts';
import { findSame, type RegistryState, type Schema, type SchemaVersion } from './registry-state.ts';

export interface Call {
  readonly request: Request;
  readonly store: KafkaStore;
  readonly state: RegistryState;
  readonly query: Readonly<Record<string, string>>;
  /** From the path. Empty if the route has no such part. */
  readonly subject: string;
  readonly version: string;
  readonly id: string;
}

/** Confluent's REST API. There are no logins: every client that `registryHandler` admits may call every route. */
export const routes: Readonly<Record<string, (call: Call) => unknown>> = {
  'GET /': () => ({}),
  'GET /mode': () => ({ mode: 'READWRITE' }),
  'GET /schemas': (call) => listed(call).map(describeVersion),
  'GET /schemas/types': () => ['AVRO'],
  'GET /schemas/ids/:id': async (call) => describe(await withId(call)),
  'GET /schemas/ids/:id/schema': async (call) => new Response((await withId(call)).schema),
  'GET /schemas/ids/:id/subjects': async (call) => subjectsOf(await usesOfId(call)),
  'GET /schemas/ids/:id/versions': usesOfId,

  'GET /subjects': (call) => subjectsOf(listed(call)),
  'POST /subjects/:subject': lookUp,
  'DELETE /subjects/:subject': (call) =>
    call.store.change((state) => deleteSubject(state, call.subject, has(call, 'permanent'))),
  'GET /subjects/:subject/versions': (call) =>
    call.state.requireSubject(call.subject, has(call, 'deleted')).map(({ version }) => version),
  'POST /subjects/:subject/versions': async ({ store, subject, request }) => {
    const schema = await readSchema(request);
    return await store.change((state) => register(state, readSubject(subject), schema));
  },
  'GET /subjects/:subject/versions/:version': (call) => describeVersion(named(call)),
  'GET /subjects/:subject/versions/:version/schema': (call) => new Response(named(call).schema),
  'GET /subjects/:subject/versions/:version/referencedby': (call) =>
    call.state.referrersOf(named(call)).map(({ id }) => id),
  'DELETE /subjects/:subject/versions/:version': (call) =>
    call.store.change((state) =>
      deleteVersion(state, call.subject, readVersion(call.version), has(call, 'permanent')),
    ),

  'POST /compatibility/subjects/:subject/versions/:version?': testCompatibility,
  'GET /config/:subject?': configOf,
  'PUT /config/:subject?': async ({ store, subject, request }) => {
    const level = readLevel((await readConfig(request))['compatibility']);
    return await store.change(() => setLevel(subject ? readSubject(subject) : null, level));
  },
  'DELETE /config/:subject?': (call) =>
    call.store.change(() => ({
      ...setLevel(call.subject || null, null),
      response: configOf(call),
    })),
};

async function lookUp(call: Call): Promise<object> {
  const schema = await readSchema(call.request);
  const found = findSame(call.state.requireSubject(call.subject, has(call, 'deleted')), schema);
  if (found === undefined) throw new RegistryError('schemaNotFound', 'Schema not found');
  return describeVersion(found);
}

async function testCompatibility(call: Call): Promise<object> {
  const schema = await readSchema(call.request);
  const versions = call.version ? [named(call)] : undefined;
  const messages = objections(call.state, call.subject, schema, versions);
  return { is_compatible: messages.length === 0, ...(has(call, 'verbose') && { messages }) };
}

function configOf(call: Call): object {
  const { state, subject } = call;
  if (subject === '' || state.levels.has(subject) || has(call, 'defaultToGlobal'))
    return { compatibilityLevel: state.levelOf(subject || null) };
  const message = `Subject '${subject}' does not have subject-level compatibility configured`;
  throw new RegistryError('compatibilityNotConfigured', message);
}

async function withId({ store, state, id }: Call): Promise<SchemaVersion> {
  // Another registry on the same topic may have just assigned it.
  if (state.lastId < Number(id)) await store.catchUp();
  return state.requireId(id);
}

async function usesOfId(call: Call): Promise<readonly { subject: string; version: number }[]> {
  const { id } = await withId(call);
  return listed(call)
    .filter((each) => each.id === id)
    .map(({ subject, version }) => ({ subject, version }));
}

function named(call: Call): SchemaVersion {
  return call.state.requireVersion(call.subject, readVersion(call.version), has(call, 'deleted'));
}

function listed(call: Call): readonly SchemaVersion[] {
  const [isDeletedOnly, isLatestOnly] = [has(call, 'deletedOnly'), has(call, 'latestOnly')];
  return call.state
    .all(isDeletedOnly || has(call, 'deleted'))
    .filter(({ subject }) => subject.startsWith(call.query['subjectPrefix'] ?? ''))
    .filter(({ subject }) => !isDeletedOnly || call.state.versionsOf(subject).length === 0)
    .filter(({ subject }, index, all) => !isLatestOnly || all[index + 1]?.subject !== subject);
}

function subjectsOf(versions: readonly { readonly subject: string }[]): readonly string[] {
  return [...new Set(versions.map(({ subject }) => subject))];
}

function describe({ schema, references }: Schema): object {
  return { ...(0 < references.length && { references }), schema };
}

function describeVersion(found: SchemaVersion): object {
  return { subject: found.subject, version: found.version, id: found.id, ...describe(found) };
}

/** Python's client sends `True`. */
function has({ query }: Call, flag: string): boolean {
  return query[flag]?.toLowerCase() === 'true';
}
