import type { SchemaRegistry } from '../records/schema-registry.ts';
import { listing } from './listing.ts';
import { adminOf, integerIn, registryOf } from './route-input.ts';
import { type ApiCall, ApiError, json, type Route } from './routes.ts';

export interface SubjectRow {
  readonly subject: string;
  /** The topic after which the subject is named, if the cluster has it. */
  readonly topic: string | undefined;
}

const schemasPath = '/api/clusters/:alias/schemas';

/** Routes that read the schema registry. */
export const schemaRoutes: readonly Route[] = [
  { method: 'GET', path: schemasPath, access: 'tourist', handle: list },
  { method: 'GET', path: `${schemasPath}/:subject`, access: 'tourist', handle: describe },
];

async function list(call: ApiCall): Promise<Response> {
  const admin = adminOf(call);
  const { topics = [] } = call.services.monitor.collector(call.parameters['alias'] ?? '') ?? {};
  const existing = new Set(topics.map(({ name }) => name));
  const rows = (await requireRegistry(call).subjects()).flatMap((subject): SubjectRow[] => {
    const topic = topicOf(subject);
    return admin.isHidden(topic)
      ? []
      : [{ subject, topic: existing.has(topic) ? topic : undefined }];
  });
  const nameOf = ({ subject }: SubjectRow) => subject;
  return json(listing(call, rows, { nameOf, sorts: { name: nameOf } }));
}

async function describe(call: ApiCall): Promise<Response> {
  const { subject = '' } = call.parameters;
  adminOf(call, topicOf(subject));
  const version = integerIn(new URL(call.request.url).searchParams.get('version'), 1, 2 ** 31, 0);
  return json(await requireRegistry(call).describe(subject, version || 'latest'));
}

/** Returns `orders` for `orders-value`, also in a context such as `:.eu:`. */
function topicOf(subject: string): string {
  return subject.replace(/^:[^:]*:/, '').replace(/-(key|value)$/, '');
}

function requireRegistry(call: ApiCall): SchemaRegistry {
  const registry = registryOf(call);
  if (registry !== undefined) return registry;
  throw new ApiError(404, 'noRegistry', {
    setting: `${call.parameters['alias']}.efak.schema.registry.urls`,
  });
}
