import type { Controller } from '../../controller/controller.ts';
import { jsonField } from '../../zookeeper/client/kafka-znodes.ts';
import {
  type Caller,
  childrenOf,
  deletion,
  readZnode,
  watchZnode,
} from '../../zookeeper/client/znodes.ts';
import { ignoring } from '../../zookeeper/wire/keeper-error.ts';
import { changesPath, deleteTopicsPath } from './zk-data.ts';

// Unlike in Kafka, `/admin/reassign_partitions` is deleted when the moves start, and a finished move changes a
// partition in one step. A topic is deleted at once, even if one of its brokers is down.

/** How long the notification of a changed configuration stays (`ZkNodeChangeNotificationListener`). */
const NOTIFICATION_MS = 15 * 60_000;
const PREFERRED_ELECTION = 0;
const timeoutMs = 30_000;

interface AskedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly replicas?: unknown;
}

/**
 * Executes the requests that old tools write below `/admin`, deletes them, and watches for more. Invalid requests are
 * only deleted, as in Kafka. Rejects with KeeperError or ControllerError.
 */
export async function executeAdminZnodes(client: Caller, controller: Controller): Promise<void> {
  for (const name of await childrenOf(client, deleteTopicsPath, { watch: true })) {
    await controller.deleteTopics({ topicNames: [name], topics: [], timeoutMs });
    await client.call(deletion(`${deleteTopicsPath}/${name}`)).catch(ignoring('NoNode'));
  }
  await execute(client, '/admin/preferred_replica_election', async ({ topic, partition }) => {
    const topicPartitions = [{ topic, partitions: [partition] }];
    await controller.electLeaders({ electionType: PREFERRED_ELECTION, topicPartitions, timeoutMs });
  });
  await execute(client, '/admin/reassign_partitions', async ({ topic, partition, replicas }) => {
    if (!Array.isArray(replicas) || !replicas.every(Number.isInteger)) return;
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, replicas }] }];
    await controller.alterPartitionReassignments({
      topics,
      timeoutMs,
      allowReplicationFactorChange: true,
    });
  });
}

/** Deletes old children of `/config/changes`, and watches for new ones. Rejects with KeeperError. */
export async function purgeNotifications(client: Caller, nowMs: number): Promise<void> {
  for (const name of await childrenOf(client, changesPath, { watch: true })) {
    const node = await readZnode(client, `${changesPath}/${name}`);
    if (node === undefined || nowMs < node.stat.ctime + NOTIFICATION_MS) return;
    await client.call(deletion(node.path));
  }
}

async function execute(
  client: Caller,
  path: string,
  action: (asked: AskedPartition) => Promise<void>,
): Promise<void> {
  const node = await watchZnode(client, path);
  if (node === undefined) return;
  const partitions = jsonField(node.text, 'partitions');
  for (const asked of Array.isArray(partitions) ? partitions : []) {
    if (typeof asked?.topic === 'string' && Number.isInteger(asked.partition)) await action(asked);
  }
  await client.call(deletion(path)).catch(ignoring('NoNode'));
}
