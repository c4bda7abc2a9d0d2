import { expect, test } from 'vitest';
import { startTestCluster } from '../../testing/cluster.ts';
import { Consumer } from '../consumer/consumer.ts';
import { Producer } from '../producer/producer.ts';
import { Admin } from './admin.ts';
import { ConfigAdmin } from './config-admin.ts';
import { GroupAdmin } from './group-admin.ts';

async function open() {
  const cluster = await startTestCluster();
  const servers = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), servers);
  const newTopic = { name: 'orders', partitionCount: 2, replicationFactor: 1, configs: {} };
  await cluster.run(admin.createTopic(newTopic));
  return { cluster, servers, admin, newTopic };
}

const partition = { topic: 'orders', partition: 0 };

test('topics are created, described, enlarged and deleted', async () => {
  const { cluster, admin, newTopic } = await open();
  await expect(cluster.run(admin.createTopic(newTopic))).rejects.toMatchObject({
    code: 'TOPIC_ALREADY_EXISTS',
    message: "Topic 'orders' already exists.",
  });
  await cluster.run(admin.createPartitions(new Map([['orders', { count: 5, assignments: null }]])));
  const [described] = await cluster.run(admin.describeTopics(['orders']));
  expect(described?.partitions.map(({ partition, leader }) => [partition, leader])).toEqual(
    [0, 1, 2, 3, 4].map((each) => [each, 1]),
  );
  await cluster.run(admin.deleteTopics(['orders']));
  expect(await cluster.run(admin.listTopics())).toEqual([]);
  await expect(cluster.run(admin.deleteTopics(['orders']))).rejects.toMatchObject({
    code: 'UNKNOWN_TOPIC_OR_PARTITION',
  });
  admin.close();
});

test('a changed setting is the topic’s own, and a deleted one is the default again', async () => {
  const { cluster, admin } = await open();
  const resource = { type: 'topic', name: 'orders' } as const;
  const retention = async () => {
    const [configs] = await cluster.run(new ConfigAdmin(admin).describe([resource]));
    return configs?.find(({ name }) => name === 'retention.ms');
  };
  const before = await retention();
  await cluster.run(
    new ConfigAdmin(admin).alter(resource, [{ name: 'retention.ms', value: '1000' }]),
  );
  expect(await retention()).toMatchObject({ value: '1000', source: 'DYNAMIC_TOPIC_CONFIG' });
  await cluster.run(
    new ConfigAdmin(admin).alter(resource, [{ name: 'retention.ms', value: null }]),
  );
  expect(await retention()).toEqual(before);
  const wrong = [{ name: 'retention.ms', value: 'soon' }];
  await expect(cluster.run(new ConfigAdmin(admin).alter(resource, wrong))).rejects.toMatchObject({
    code: 'INVALID_CONFIG',
  });
  admin.close();
});

test('records are deleted up to an offset', async () => {
  const { cluster, servers, admin } = await open();
  const producer = new Producer(cluster.client('shop'), servers);
  for (let value = 0; value < 10; value += 1) {
    producer.send({ ...partition, value: Uint8Array.of(value) });
  }
  await cluster.run(producer.close());
  await cluster.run(admin.deleteRecords([{ ...partition, offset: 4 }]));
  const offset = async (timestamp: number) =>
    (await cluster.run(admin.listOffsets([{ ...partition, timestamp }])))[0];
  expect([await offset(-2), await offset(-1)]).toMatchObject([{ offset: 4 }, { offset: 10 }]);
  admin.close();
});

test('a group’s offsets are read and set, and the group is deleted when it is empty', async () => {
  const { cluster, servers, admin } = await open();
  const groups = new GroupAdmin(admin);
  const consumer = new Consumer(cluster.client('reader'), { ...servers, 'group.id': 'billing' });
  consumer.subscribe(['orders']);
  await cluster.run(consumer.poll(5_000));
  expect(await cluster.run(groups.list())).toMatchObject([{ groupId: 'billing' }]);
  expect((await cluster.run(groups.describe('billing'))).members).toHaveLength(1);
  await expect(cluster.run(groups.delete('billing'))).rejects.toMatchObject({
    code: 'NON_EMPTY_GROUP',
  });
  await cluster.run(consumer.close());
  await cluster.run(groups.alterOffsets('billing', [{ ...partition, offset: 7 }]));
  const offsets = await cluster.run(groups.offsets('billing'));
  expect(offsets.find((each) => each.partition === 0)).toMatchObject({ offset: 7 });
  await cluster.run(groups.delete('billing'));
  expect(await cluster.run(groups.list())).toEqual([]);
  admin.close();
});
