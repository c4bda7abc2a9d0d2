import type { Connector, ConnectState, KafkaConnect } from '../rest/kafka-connect.ts';
import { integerIn } from './route-input.ts';
import { type ApiCall, ApiError, json, type Route, readFields } from './routes.ts';

const connectorsPath = '/api/clusters/:alias/connectors';
const connectorPath = `${connectorsPath}/:name`;

/** Routes for the connectors of Kafka Connect. */
export const connectRoutes: readonly Route[] = [
  { method: 'GET', path: connectorsPath, access: 'tourist', handle: list },
  {
    method: 'POST',
    path: `${connectorPath}/pause`,
    access: 'dev',
    handle: (call) => change(call, (connect, name) => connect.pause(name)),
  },
  {
    method: 'POST',
    path: `${connectorPath}/resume`,
    access: 'dev',
    handle: (call) => change(call, (connect, name) => connect.resume(name)),
  },
  { method: 'POST', path: `${connectorPath}/restart`, access: 'dev', handle: restart },
];

async function list(call: ApiCall): Promise<Response> {
  const connectors = await connectOf(call).connectors();
  if (call.user?.role !== 'tourist') return json(connectors);
  // A trace may quote records and settings, so only those who can act on it see it.
  const withoutTrace = <T extends ConnectState>(each: T): T => ({ ...each, trace: undefined });
  return json(
    connectors.map(
      (each): Connector => ({ ...withoutTrace(each), tasks: each.tasks.map(withoutTrace) }),
    ),
  );
}

/** `task` is the number of a task, `failed`, or `all`, which is the default. */
async function restart(call: ApiCall): Promise<Response> {
  const { task = 'all' } = await readFields(call.request);
  const what =
    task === 'all' || task === 'failed' ? task : integerIn(task || 'none', 0, 100_000, 0);
  call.note(`task=${what}`);
  return await change(call, (connect, name) => connect.restart(name, what));
}

async function change(
  call: ApiCall,
  act: (connect: KafkaConnect, name: string) => Promise<void>,
): Promise<Response> {
  const connect = connectOf(call);
  await call.beginChange();
  await act(connect, call.parameters['name'] ?? '');
  return json({}, 202);
}

function connectOf({ parameters: { alias = '' }, services }: ApiCall): KafkaConnect {
  const connect = services.connects.get(alias);
  if (connect === undefined)
    throw new ApiError(404, 'noConnect', { setting: `${alias}.efak.connect.urls` });
  return connect;
}
