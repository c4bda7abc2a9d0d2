import { expect, onTestFinished, test } from 'vitest';
import { Admin } from '../client/admin/admin.ts';
import { GroupAdmin } from '../client/admin/group-admin.ts';
import { Consumer } from '../client/consumer/consumer.ts';
import { startReplicationLab } from './testing/replication/replication-lab.ts';

test('offsets that a group has committed survive the death of its coordinator', async () => {
  const it = await startReplicationLab({
    properties: { 'offsets.topic.num.partitions': '1', 'offsets.topic.replication.factor': '3' },
  });
  onTestFinished(() => it.end());
  const { cluster } = it;
  await it.createTopic('orders', {}, [1, 2, 3]);
  await it.produce(1, 'orders', ['a', 'b', 'c']);
  const consumerOf = (name: string) => {
    const consumer = new Consumer(cluster.client(name), {
      'bootstrap.servers': cluster.bootstrap,
      'auto.offset.reset': 'earliest',
      'group.id': 'readers',
      'enable.auto.commit': 'false',
    });
    consumer.subscribe(['orders']);
    return consumer;
  };
  const first = consumerOf('one');
  const read = async (consumer: Consumer) => {
    const values: string[] = [];
    for (let round = 0; round < 40 && values.length === 0; round++) {
      for (const { records } of await cluster.run(consumer.poll(500))) {
        values.push(...records.map(({ value }) => new TextDecoder().decode(value ?? undefined)));
      }
    }
    return values;
  };
  expect(await read(first)).toEqual(['a', 'b', 'c']);
  await cluster.run(first.commit());
  await cluster.run(first.close());
  const offsets = '__consumer_offsets';
  const coordinator = [1, 2, 3].find((id) => it.replicaAt(id, offsets).isLeader) ?? 0;
  await cluster.crash(coordinator);
  const others = [1, 2, 3].filter((id) => id !== coordinator);
  await cluster.until(() => others.some((id) => it.replicaAt(id, offsets).isLeader));
  await cluster.until(() => others.some((id) => it.replicaAt(id, 'orders').isLeader));
  const leader = others.find((id) => it.replicaAt(id, 'orders').isLeader) ?? 0;
  expect((await it.produce(leader, 'orders', ['d'])).error).toBe('NONE');
  const second = consumerOf('two');
  expect(await read(second)).toEqual(['d']);
});

test('OffsetFetch returns no offset that waits for the replicas or whose commit has failed', async () => {
  const it = await startReplicationLab({
    properties: { 'offsets.topic.num.partitions': '1', 'offsets.commit.timeout.ms': '500' },
  });
  onTestFinished(() => it.end());
  const { cluster } = it;
  await it.createTopic('orders', {}, [1, 2, 3]);
  const admin = new GroupAdmin(
    Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap }),
  );
  const commit = (offset: number) =>
    admin.alterOffsets('readers', [{ topic: 'orders', partition: 0, offset }]);
  await cluster.run(commit(1));
  const id = [1, 2, 3].find((each) => it.replicaAt(each, '__consumer_offsets').isLeader) ?? 0;
  const { offsets } = cluster.node(id).services.groups;
  const fetch = (requireStable: boolean) =>
    offsets.fetch('readers', null, { requireStable, memberId: null, memberEpoch: -1 }).topics[0]
      ?.partitions[0];

  cluster.network.cut(`worker${id}`, `worker${(id % 3) + 1}`);
  const committing = commit(2);
  await cluster.scheduler.advance(200);
  expect(fetch(false)).toMatchObject({ committedOffset: 1 });
  expect(fetch(true)).toMatchObject({ errorCode: 88 });
  await cluster.scheduler.advance(1_000);
  expect(fetch(false)).toMatchObject({ committedOffset: 1 });

  cluster.network.heal();
  await cluster.run(committing);
  expect(fetch(true)).toMatchObject({ committedOffset: 2 });
});
