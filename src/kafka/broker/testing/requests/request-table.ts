import { saslProperties } from '../../../../testing/processes/sasl-properties.ts';
import type { ApiSpec } from '../../../protocol/api.ts';
import {
  saslHandshakeRequest,
  saslHandshakeResponse,
} from '../../../protocol/schemas/17-sasl-handshake.ts';
import {
  saslAuthenticateRequest,
  saslAuthenticateResponse,
} from '../../../protocol/schemas/36-sasl-authenticate.ts';
import type { WireClient } from '../../../protocol/testing/wire-client.ts';
import { adminRequests } from './admin-requests.ts';
import {
  type Answers,
  type AskedBroker,
  Asker,
  askAll,
  type RequestTable,
} from './ask-requests.ts';
import { clientRequests } from './client-requests.ts';
import { controllerRequests } from './controller-requests.ts';
import { batch, produce } from './request-parts.ts';
import {
  aclRequests,
  brokerCredentialRequests,
  brokerQuotaRequests,
  credentialRequests,
  quotaRequests,
} from './security-requests.ts';

/** Valid and faulty requests for every API that a broker advertises. */
export const requestTable: RequestTable = {
  ...clientRequests,
  ...adminRequests,
  ...credentialRequests,
  ...aclRequests,
  ...quotaRequests,
  ...brokerQuotaRequests,
  ...brokerCredentialRequests,
};

/** The configuration of the tested broker, without its log directory. */
export function askedProperties(port: number, controllerPort: number): Record<string, string> {
  return {
    'process.roles': 'broker,controller',
    'node.id': '1',
    'controller.quorum.voters': `1@localhost:${controllerPort}`,
    listeners: `PLAINTEXT://localhost:${port},CONTROLLER://localhost:${controllerPort}`,
    'advertised.listeners': `PLAINTEXT://localhost:${port}`,
    'inter.broker.listener.name': 'PLAINTEXT',
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
    'transaction.state.log.num.partitions': '1',
    'group.initial.rebalance.delay.ms': '0',
    'auto.create.topics.enable': 'false',
    // The records have old timestamps. Retention must not delete them.
    'log.retention.ms': '-1',
  };
}

/**
 * The first version of an API that Kafka 3.8.0 does not have. We support it because newer clients
 * need it, but there is nothing to compare with.
 */
const newerThanKafka: Readonly<Record<string, number>> = {
  Fetch: 17,
  ListOffsets: 9,
  FindCoordinator: 6,
  DescribeGroups: 6,
  ApiVersions: 4,
  DescribeQuorum: 2,
  Vote: 1,
  BeginQuorumEpoch: 1,
  EndQuorumEpoch: 1,
  FetchSnapshot: 1,
  DescribeCluster: 2,
  ConsumerGroupHeartbeat: 1,
  ConsumerGroupDescribe: 1,
  AddRaftVoter: 0,
  RemoveRaftVoter: 0,
};

const topics: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  orders: {},
  empty: {},
  grown: {},
  compacted: { 'cleanup.policy': 'compact' },
  stamped: { 'message.timestamp.type': 'LogAppendTime' },
  zipped: { 'compression.type': 'gzip' },
  zstd: { 'compression.type': 'zstd' },
  strict: {
    'message.timestamp.before.max.ms': '3600000',
    'message.timestamp.after.max.ms': '3600000',
  },
  bounded: { 'message.timestamp.difference.max.ms': '3600000' },
  small: { 'max.message.bytes': '200' },
};

async function createTopics(asker: Asker): Promise<void> {
  const list = Object.entries(topics).map(([name, configs]) => ({
    name,
    numPartitions: name === 'orders' ? 2 : 1,
    replicationFactor: 1,
    configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
  }));
  await asker.ask('CreateTopics', 7, () => ({ timeoutMs: 10_000, topics: list }));
}

/** Positions in the metadata log, and its records. */
const ownFields = ['highWatermark', 'endOffset', 'records', 'brokerEpoch', 'producerIdStart'];

/** Sends the table of the controller's requests to the controller listener of a fresh node. */
export async function askControllerTable(controller: AskedBroker): Promise<Answers> {
  const asker = new Asker({ ...controller, differing: { ...controller.differing, ownFields } });
  await createTopics(asker);
  await asker.ask('DescribeCluster', 1, () => ({ endpointType: 2 }));
  const topic = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };
  await asker.ask('DescribeQuorum', 1, () => ({ topics: [topic] }));
  const answers = await askAll(asker, controllerRequests, lastVersionOf);
  asker.close();
  return answers;
}

/** Sends the table of the broker's requests to a fresh broker. */
export async function askTable(broker: AskedBroker): Promise<Answers> {
  const asker = new Asker(broker);
  await createTopics(asker);
  const first = () => produce('zstd', batch({ compression: 'zstd' }));
  while (!(await asker.ask('Produce', 9, first))?.includes('logStartOffset')) await broker.pause();
  for (const keyType of [0, 1]) {
    await asker.ask('FindCoordinator', 4, () => ({ keyType, coordinatorKeys: ['g'] }));
  }
  const answers = await askAll(asker, requestTable, lastVersionOf);
  asker.close();
  return answers;
}

/** The configuration of a broker where clients log in, and where only `admin` has rights. */
export function guardedProperties(port: number, controllerPort: number): Record<string, string> {
  return {
    ...askedProperties(port, controllerPort),
    ...saslProperties,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:admin',
  };
}

/** Sends the table of the broker's requests as a user without any rights. */
export async function askDeniedTable(broker: AskedBroker): Promise<Answers> {
  const admin = new Asker({ ...broker, connect: () => logIn(broker, 'admin') });
  await createTopics(admin);
  const first = () => produce('zstd', batch({ compression: 'zstd' }));
  while (!(await admin.ask('Produce', 9, first))?.includes('logStartOffset')) await broker.pause();
  for (const keyType of [0, 1]) {
    await admin.ask('FindCoordinator', 4, () => ({ keyType, coordinatorKeys: ['g'] }));
  }
  admin.close();
  return await askDenied(broker, requestTable);
}

/** Sends the table of the controller's requests as a user without any rights. */
export async function askDeniedControllerTable(controller: AskedBroker): Promise<Answers> {
  const admin = new Asker({ ...controller, connect: () => logIn(controller, 'admin') });
  await createTopics(admin);
  admin.close();
  const differing = { ...controller.differing, ownFields };
  return await askDenied({ ...controller, differing }, controllerRequests);
}

async function askDenied(node: AskedBroker, table: RequestTable): Promise<Answers> {
  const asker = new Asker({ ...node, connect: () => logIn(node, 'alice') });
  const answers = await askAll(asker, table, lastVersionOf);
  asker.close();
  return answers;
}

/** Connects and logs in with SASL/PLAIN, as a user of `saslProperties`. */
async function logIn({ connect }: AskedBroker, username: string): Promise<WireClient> {
  const client = await connect();
  const handshake = { request: saslHandshakeRequest, response: saslHandshakeResponse, version: 1 };
  await client.send(handshake, { mechanism: 'PLAIN' });
  const login = {
    request: saslAuthenticateRequest,
    response: saslAuthenticateResponse,
    version: 1,
  };
  const authBytes = new TextEncoder().encode(`\0${username}\0${username}-secret`);
  await client.send(login, { authBytes });
  return client;
}

/** Returns the last version of an API that both we and Kafka 3.8.0 have. */
export function lastVersionOf({ name, versions }: ApiSpec): number {
  return (newerThanKafka[name] ?? versions[1] + 1) - 1;
}
