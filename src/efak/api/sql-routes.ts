import { adminOf, registryOf } from './route-input.ts';
import { type ApiCall, ApiError, json, type Route, readFields } from './routes.ts';

/** Queries use the processor and memory of the whole EFAK. */
const runningMax = 2;

/**
 * SQL over the records of a topic. It is a POST request, so that the audit log has each query. It
 * changes nothing, so everyone may use it who may read records.
 */
export const sqlRoutes: readonly Route[] = [
  { method: 'POST', path: '/api/clusters/:alias/sql', access: 'tourist', handle: run },
];

let sqlModule: Promise<typeof import('../sql/query-topic.ts')> | undefined;

/** The parser is large, so it is loaded for the first query. */
export function loadSql(): NonNullable<typeof sqlModule> {
  sqlModule ??= import('../sql/query-topic.ts');
  return sqlModule;
}

async function run(call: ApiCall): Promise<Response> {
  const { sql = '' } = await readFields(call.request);
  call.note(sql);
  const { queries, monitor } = call.services;
  const admin = adminOf(call);
  if (runningMax <= queries.running) {
    throw new ApiError(429, 'queriesBusy');
  }
  queries.running += 1;
  try {
    const { queryTopic } = await loadSql();
    const { ports, client } = monitor.clientOf(call.parameters['alias'] ?? '');
    const cluster = {
      ports,
      client,
      admin,
      registry: registryOf(call),
      recordsMax: queries.recordsMax,
    };
    return json(await queryTopic(cluster, sql));
  } finally {
    queries.running -= 1;
  }
}
