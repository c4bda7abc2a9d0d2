import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { describeQuorumCall } from '../client/connection/api-calls.ts';
import { errorNameOf } from '../protocol/error-codes.ts';
import {
  addRaftVoterRequest,
  addRaftVoterResponse,
} from '../protocol/schemas/80-add-raft-voter.ts';
import { readMetaProperties } from '../storage/meta-properties.ts';
import { TestCluster } from '../testing/cluster.ts';
import { votersCheckpoint, votersCheckpointName } from '../tools/storage/voters-checkpoint.ts';
import { formatLogDirs } from './config/format-log-dirs.ts';
import { NodeChannel } from './metadata/channel/node-channel.ts';

const addVoterCall = {
  name: 'AddRaftVoter',
  request: addRaftVoterRequest,
  response: addRaftVoterResponse,
  minVersion: 0,
  maxVersion: 0,
} as const;

async function directoryOf(cluster: TestCluster, id: number): Promise<string> {
  const meta = await readMetaProperties(cluster.machine(id).files, '/kafka-logs');
  return meta?.directoryId ?? '';
}

/** Formats node 1 like `kafka-storage.sh format --standalone` and the others like `--no-initial-controllers`. */
async function formattedCluster(): Promise<TestCluster> {
  const listeners = (id: number) => `PLAINTEXT://:9092,CONTROLLER://worker${id}:9093`;
  const nodeProperties = Object.fromEntries(
    [1, 2, 3].map((id) => [id, { listeners: listeners(id) }]),
  );
  const properties = {
    'controller.quorum.voters': '',
    'controller.quorum.bootstrap.servers': 'worker1:9093,worker2:9093,worker3:9093',
  };
  const cluster = new TestCluster({ nodes: 3, properties, nodeProperties });
  await cluster.format();
  const { files } = cluster.machine(1);
  const voter = {
    nodeId: 1,
    host: 'worker1',
    port: 9093,
    directoryId: await directoryOf(cluster, 1),
  };
  await files.makeDirectory('/kafka-logs/__cluster_metadata-0');
  const file = files.create(`/kafka-logs/__cluster_metadata-0/${votersCheckpointName}`);
  file.write(0, [votersCheckpoint([voter], 'CONTROLLER', 0)]);
  await file.close();
  return cluster;
}

test('nodes join a standalone one, become voters by way of any broker, and one of them takes over', async () => {
  const cluster = await formattedCluster();
  for (const id of [1, 2, 3]) await cluster.start(id);
  const channel = new NodeChannel(cluster.client('admin'), {
    address: () => ({ host: 'worker3', port: 9092 }),
    clientId: 'admin',
    requestTimeoutMs: 30_000,
  });
  for (const id of [2, 3]) {
    const added = await cluster.run(
      channel.send(addVoterCall, {
        clusterId: null,
        timeoutMs: 5_000,
        voterId: id,
        voterDirectoryId: await directoryOf(cluster, id),
        listeners: [{ name: 'CONTROLLER', host: `worker${id}`, port: 9093 }],
      }),
    );
    expect(errorNameOf(added.errorCode)).toBe('NONE');
  }
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const described = await cluster.run(channel.send(describeQuorumCall, { topics }));
  expect(described.topics[0]?.partitions[0]?.currentVoters.map((each) => each.replicaId)).toEqual([
    1, 2, 3,
  ]);
  await cluster.crash(1);
  await cluster.until(() => (cluster.activeController ?? 1) !== 1, 5_000);
  expect(cluster.logLines.filter((line) => /(ERROR|FATAL)/.test(line))).toEqual([]);
});

test('a broker with the id of the active controller backs off, and its start fails', async () => {
  const cluster = new TestCluster({ nodes: 2, roles: { 2: 'broker' } });
  await cluster.machine(1).format();
  await cluster.start(1);
  const { clusterId } = await readMetaProperties(cluster.machine(1).files, '/kafka-logs');
  const ports = {
    files: cluster.machine(2).files,
    clock: cluster.clock,
    random: new SeededRandom(1),
  };
  await formatLogDirs(ports, { clusterId, nodeId: 1, logDirs: ['/kafka-logs'] });
  const starting = cluster.machine(2).start({
    ...cluster.properties(2),
    'node.id': '1',
    'controller.quorum.voters': '',
    'controller.quorum.bootstrap.servers': 'worker1:9093',
  });
  await expect(cluster.run(starting)).rejects.toThrow('while waiting for the controller');
  expect(cluster.logLines.filter((line) => line.includes('also has node.id=1'))).toHaveLength(1);
});
