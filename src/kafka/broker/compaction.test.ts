import { expect, onTestFinished, test } from 'vitest';
import { Consumer } from '../client/consumer/consumer.ts';
import { readCommitted, TransactionClient } from '../protocol/testing/transaction-client.ts';
import { startReplicationLab } from './testing/replication/replication-lab.ts';

test('the topics of the coordinators are compacted, and what they know stays', async () => {
  const lab = await startReplicationLab({
    nodes: 1,
    properties: {
      'offsets.topic.num.partitions': '1',
      'offsets.topic.segment.bytes': '2000',
      'transaction.state.log.num.partitions': '1',
      'transaction.state.log.segment.bytes': '2000',
      'log.cleaner.backoff.ms': '1000',
    },
  });
  onTestFinished(() => lab.end());
  const { cluster } = lab;
  await lab.createTopic('orders', {}, [1]);
  await lab.produce(1, 'orders', ['a', 'b', 'c']);
  const consumerOf = () =>
    new Consumer(cluster.client('reader'), {
      'bootstrap.servers': cluster.bootstrap,
      'group.id': 'readers',
      'enable.auto.commit': 'false',
    });
  const consumer = consumerOf();
  const partition = { topic: 'orders', partition: 0 };
  consumer.assign([partition]);
  const shop = new TransactionClient(lab, 'shop');
  await shop.coordinator();
  await shop.init(1);
  for (let round = 0; round < 40; round++) {
    consumer.seek(partition, round % 4);
    await cluster.run(consumer.commit());
    expect(await shop.add(1, 'orders')).toBe('NONE');
    expect(await shop.end(1, true)).toBe('NONE');
    await cluster.scheduler.advance(50);
  }
  await cluster.run(consumer.close());
  await cluster.scheduler.advance(5_000);
  for (const topic of ['__consumer_offsets', '__transaction_state']) {
    const { log } = lab.replicaAt(1, topic);
    expect(log.logEndOffset).toBeGreaterThanOrEqual(40);
    // A record has at least 100 bytes and a segment 2,000.
    expect(log.sizeBytes).toBeLessThan(3_000);
    expect(cluster.logLines.some((line) => line.includes(`cleaned log ${topic}-0`))).toBe(true);
  }

  await cluster.stop();
  await cluster.start();
  const successor = consumerOf();
  const committed = await cluster.run(successor.committed([partition]));
  expect(committed).toMatchObject([{ offset: 3 }]);
  await cluster.run(successor.close());
  // The transactional id keeps its epoch.
  expect(await shop.add(1, 'orders')).toBe('NONE');
  expect(await shop.produce(1, 'orders', ['d'])).toBe('NONE');
  expect(await shop.end(1, true)).toBe('NONE');
  await cluster.scheduler.advance(100);
  expect(await readCommitted(lab, 1, 'orders')).toEqual(['a', 'b', 'c', 'd']);
}, 20_000);
