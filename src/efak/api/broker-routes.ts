import { groupedBy } from '../cluster/offset-questions.ts';
import { isKpi, kpiIds } from '../collect/kpis.ts';
import { readLogDirectories } from '../collect/log-directories.ts';
import { brokerConfigs } from '../collect/shown-configs.ts';
import { historyOf } from './history.ts';
import { listing } from './listing.ts';
import { adminOf } from './route-input.ts';
import { type ApiCall, ApiError, json, type Route } from './routes.ts';

/** The number of partitions on a broker and their size. */
export interface BrokerLoad {
  readonly nodeId: number;
  readonly leaders: number;
  readonly replicas: number;
  /** The size of all its replicas. Undefined if the broker does not report it. */
  readonly sizeBytes: number | undefined;
}

/** A topic's replicas on one broker. */
export interface BrokerTopic {
  readonly topic: string;
  readonly replicas: number;
  readonly leaders: number;
  readonly outOfSync: number;
  /** The partitions whose only in-sync replica is here. They go offline with this broker. */
  readonly sole: number;
}

const brokerPath = '/api/clusters/:alias/brokers/:id';
const metricsPath = '/api/clusters/:alias/metrics';

/** Routes for details about brokers that are not part of a snapshot. */
export const brokerRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/clusters/:alias/brokers', access: 'tourist', handle: list },
  { method: 'GET', path: `${brokerPath}/topics`, access: 'tourist', handle: topics },
  { method: 'GET', path: `${brokerPath}/configs`, access: 'dev', handle: configs },
  { method: 'GET', path: '/api/clusters/:alias/log-dirs', access: 'tourist', handle: logDirs },
  { method: 'GET', path: '/api/clusters/:alias/zookeeper', access: 'tourist', handle: zookeeper },
  { method: 'GET', path: metricsPath, access: 'tourist', handle: metrics },
  { method: 'GET', path: `${metricsPath}/:kpi/history`, access: 'tourist', handle: history },
];

async function list(call: ApiCall): Promise<Response> {
  const admin = adminOf(call);
  const { monitor } = call.services;
  const alias = call.parameters['alias'] ?? '';
  const partitions = monitor.collector(alias)?.partitions ?? [];
  const sizes = await admin.sizesByBroker();
  const loads = (monitor.latest(alias)?.brokers ?? []).map(
    ({ nodeId }): BrokerLoad => ({
      nodeId,
      leaders: partitions.filter(({ leader }) => leader === nodeId).length,
      replicas: partitions.filter(({ replicas }) => replicas.includes(nodeId)).length,
      sizeBytes: sizes.get(nodeId),
    }),
  );
  return json(loads);
}

function topics(call: ApiCall): Response {
  const { nodeId } = brokerOf(call);
  const all = call.services.monitor.collector(call.parameters['alias'] ?? '')?.partitions ?? [];
  const own = all.filter(({ replicas }) => replicas.includes(nodeId));
  const rows = Array.from(
    groupedBy(own, ({ topic }) => topic),
    ([topic, partitions]): BrokerTopic => ({
      topic,
      replicas: partitions.length,
      leaders: partitions.filter(({ leader }) => leader === nodeId).length,
      outOfSync: partitions.filter(({ isr }) => !isr.includes(nodeId)).length,
      sole: partitions.filter(({ isr }) => isr.length === 1 && isr[0] === nodeId).length,
    }),
  );
  return json(
    listing(call, rows, {
      nameOf: ({ topic }) => topic,
      sorts: {
        name: ({ topic }) => topic,
        replicas: ({ replicas }) => replicas,
        leaders: ({ leaders }) => leaders,
        trouble: ({ outOfSync }) => outOfSync,
        sole: ({ sole }) => sole,
      },
    }),
  );
}

async function configs(call: ApiCall): Promise<Response> {
  const { nodeId, state } = brokerOf(call);
  if (state !== 'active') throw new ApiError(422, 'brokerNotActive', { broker: nodeId });
  return json(await brokerConfigs(adminOf(call), nodeId));
}

function brokerOf({ parameters: { alias = '', id }, services }: ApiCall) {
  const broker = services.monitor.latest(alias)?.brokers.find(({ nodeId }) => `${nodeId}` === id);
  if (broker === undefined) throw new ApiError(404, 'noBroker', { broker: id });
  return broker;
}

async function logDirs(call: ApiCall): Promise<Response> {
  const cluster = adminOf(call);
  return json(await readLogDirectories(cluster.admin, (topic) => cluster.isHidden(topic)));
}

/** Returns only the servers. Znodes would show hidden topics. */
async function zookeeper({ parameters, services }: ApiCall): Promise<Response> {
  const reader = services.monitor.zookeeper(parameters['alias'] ?? '');
  if (reader === undefined) throw new ApiError(404, 'noZooKeeper');
  return json(await reader.servers());
}

function metrics({ parameters, services }: ApiCall): Response {
  return json(services.monitor.brokerMetrics(parameters['alias'] ?? ''));
}

async function history(call: ApiCall): Promise<Response> {
  const { kpi = '' } = call.parameters;
  if (!isKpi(kpi)) throw new ApiError(404, 'badChoice', { choices: kpiIds.join(', ') });
  return await historyOf(call, 'kpi', kpi);
}
