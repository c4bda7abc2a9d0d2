import { expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { type TopicReport, TopicWatcher } from './topic-watcher.ts';

async function write(cluster: TestCluster, value: string): Promise<void> {
  const producer = new Producer(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  const sent = new Promise((resolve) => {
    const record = { topic: 'greetings', value: new TextEncoder().encode(value) };
    producer.send(record, resolve);
  });
  await cluster.run(sent);
  await cluster.run(producer.close());
}

test('a topic that does not exist yet appears with its records and the positions of its groups', async () => {
  const cluster = await startTestCluster();
  const reports: TopicReport[] = [];
  const watched = { bootstrapServers: cluster.bootstrap, topic: 'greetings' };
  const watcher = new TopicWatcher(cluster.client('observer'), watched, (r) => reports.push(r));
  void watcher.run();
  await cluster.scheduler.advance(3_000);
  expect(reports).toEqual([{ partitions: [], groups: [] }]);

  await write(cluster, 'hello');
  await cluster.scheduler.advance(5_000);
  const [partition] = reports.at(-1)?.partitions ?? [];
  expect(partition).toEqual({
    partition: 0,
    leader: 1,
    replicas: [1],
    isr: [1],
    endOffset: 1,
    records: [{ offset: 0, key: null, value: 'hello' }],
  });

  const reader = new Consumer(cluster.client(), {
    'bootstrap.servers': cluster.bootstrap,
    'group.id': 'readers',
    'client.id': 'ann',
    'auto.offset.reset': 'earliest',
  });
  reader.subscribe(['greetings']);
  await cluster.run(reader.poll(5_000));
  await cluster.scheduler.advance(2_000);
  expect(reports.at(-1)?.groups).toMatchObject([{ groupId: 'readers', member: 'ann' }]);
  await cluster.run(reader.close());
  await cluster.scheduler.advance(3_000);
  expect(reports.at(-1)?.groups).toEqual([{ groupId: 'readers', partition: 0, offset: 1 }]);
  watcher.dispose();
  await cluster.scheduler.advance(3_000);
  await cluster.stop();
});

test('the report follows a long topic, more partitions, and a topic that is created again', async () => {
  const cluster = await startTestCluster();
  const admin = Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  for (let count = 0; count < 20; count += 1) await write(cluster, `old ${count}`);
  let report: TopicReport | undefined;
  const watched = { bootstrapServers: cluster.bootstrap, topic: 'greetings' };
  const watcher = new TopicWatcher(cluster.client('observer'), watched, (newest) => {
    report = newest;
  });
  void watcher.run();
  const values = async () => {
    await cluster.scheduler.advance(5_000);
    return report?.partitions.map(({ records }) => records.map(({ value }) => value));
  };
  const newest = Array.from({ length: 12 }, (_, at) => `old ${at + 8}`);
  expect(await values()).toEqual([newest]);

  await cluster.run(
    admin.createPartitions(new Map([['greetings', { count: 2, assignments: null }]])),
  );
  expect(await values()).toEqual([newest, []]);
  await cluster.run(admin.deleteTopics(['greetings']));
  expect(await values()).toEqual([]);
  await write(cluster, 'new');
  expect(await values()).toEqual([['new']]);
  watcher.dispose();
  admin.close();
  await cluster.scheduler.advance(3_000);
  await cluster.stop();
});

test('a reader is found among many groups of another topic, and too many readers are reported', async () => {
  const cluster = await startTestCluster();
  const settings = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), settings);
  await cluster.run(
    admin.createTopic({ name: 'other', partitionCount: 1, replicationFactor: 1, configs: {} }),
  );
  await write(cluster, 'hello');
  const commit = async (topic: string, groups: readonly string[]) => {
    for (const group of groups) {
      const consumer = new Consumer(cluster.client(), { ...settings, 'group.id': group });
      consumer.assign([{ topic, partition: 0 }]);
      await cluster.run(consumer.poll(100));
      await cluster.run(consumer.close());
    }
  };
  await commit('other', [...'abcdefghijklmnopqrstuvwxy']);
  await commit('greetings', ['z']);
  const reports: TopicReport[] = [];
  const watched = { bootstrapServers: cluster.bootstrap, topic: 'greetings' };
  const watcher = new TopicWatcher(cluster.client('observer'), watched, (r) => reports.push(r));
  void watcher.run();
  await cluster.scheduler.advance(10_000);
  expect(reports.at(-1)?.groups.map(({ groupId }) => groupId)).toEqual(['z']);
  expect(reports.at(-1)?.isPartial).toBeUndefined();

  await commit('greetings', [...'12345678']);
  await cluster.scheduler.advance(10_000);
  expect(reports.at(-1)).toMatchObject({ groups: { length: 8 }, isPartial: true });
  watcher.dispose();
  await cluster.scheduler.advance(3_000);
  await cluster.stop();
});
