import { expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import type { ClassEvent } from '../core/class-event.ts';
import { openEventTopic } from './event-topic.ts';
import { KafkaEventLog, NoLongerWriterError } from './kafka-event-log.ts';

const announced = (text: string): ClassEvent => ({ type: 'announced', text });

async function openLogs(cluster: TestCluster) {
  const topic = { bootstrapServers: cluster.bootstrap, topic: 'classes' };
  await openEventTopic(cluster.client(), topic, 1);
  return (machine: string) => new KafkaEventLog(cluster.client(machine), topic, 0);
}

async function textsOf(log: KafkaEventLog): Promise<readonly string[]> {
  const texts: string[] = [];
  for await (const event of log.read()) if (event.type === 'announced') texts.push(event.text);
  return texts;
}

test('a log that another server has taken over appends nothing that counts', async () => {
  const cluster = await startTestCluster();
  const logOn = await cluster.run(openLogs(cluster));
  const [first, second, third] = [logOn('a'), logOn('b'), logOn('c')];
  expect(await cluster.run(textsOf(first))).toEqual([]);
  await cluster.run(first.append(announced('one')));
  expect(await cluster.run(textsOf(second))).toEqual(['one']);

  const late = await cluster.run(
    Promise.allSettled(['late', 'later'].map((text) => first.append(announced(text)))),
  );
  expect(late.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
  await expect(cluster.run(first.confirmWriter())).rejects.toThrow(NoLongerWriterError);
  // The log now has the late records between records of the second server. The second server keeps its class.
  await cluster.run(second.append(announced('two')));
  await cluster.run(second.confirmWriter());
  expect(await cluster.run(textsOf(third))).toEqual(['one', 'two']);
  await expect(cluster.run(second.confirmWriter())).rejects.toThrow(NoLongerWriterError);
  await cluster.run(Promise.all([first, second, third].map((log) => log.close())));
  await cluster.stop();
});

test('of servers that take over at the same time, exactly one can append', async () => {
  const cluster = await startTestCluster();
  const logOn = await cluster.run(openLogs(cluster));
  const logs = ['a', 'b', 'c', 'd'].map(logOn);
  await cluster.run(Promise.all(logs.map(textsOf)));
  const appended = await cluster.run(
    Promise.allSettled(logs.map((log, n) => log.append(announced(`${n}`)))),
  );
  const winners = appended.flatMap(({ status }, n) => (status === 'fulfilled' ? [`${n}`] : []));
  expect(winners).toHaveLength(1);
  const reader = logOn('e');
  expect(await cluster.run(textsOf(reader))).toEqual(winners);
  await cluster.run(Promise.all([...logs, reader].map((log) => log.close())));
  await cluster.stop();
});

test('a server that was cut off while it restarted the log deletes nothing', async () => {
  const cluster = await startTestCluster();
  const logOn = await cluster.run(openLogs(cluster));
  const [first, second, third] = [logOn('a'), logOn('b'), logOn('c')];
  await cluster.run(textsOf(first));
  await cluster.run(first.append(announced('one')));
  await cluster.run(textsOf(second));
  await cluster.run(second.append(announced('two')));
  await expect(cluster.run(first.restart([announced('one')]))).rejects.toThrow(NoLongerWriterError);
  expect(await cluster.run(textsOf(third))).toEqual(['one', 'two']);
  await cluster.run(Promise.all([first, second, third].map((log) => log.close())));
  await cluster.stop();
});

test('a log opens after Kafka has deleted all of its events', async () => {
  const cluster = await startTestCluster();
  const logOn = await cluster.run(openLogs(cluster));
  const first = logOn('a');
  await cluster.run(textsOf(first));
  await cluster.run(first.append(announced('old')));
  const admin = Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  await cluster.run(admin.deleteRecords([{ topic: 'classes', partition: 0, offset: 2 }]));
  const second = logOn('b');
  expect(await cluster.run(textsOf(second))).toEqual([]);
  await cluster.run(second.append(announced('new')));
  expect(await cluster.run(textsOf(logOn('c')))).toEqual(['new']);
});
