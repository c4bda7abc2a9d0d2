import { expect, test } from 'vitest';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input } from '../testing/text-driver.ts';
import { readStreamsSettings } from './streams-config.ts';
import { globalProperties } from './thread-clients.ts';

test('the application’s logger gets a warning for each setting without an effect', async () => {
  const cluster = await StreamsCluster.start();
  const lines: string[] = [];
  const log = (line: string) => lines.push(line);
  const ignored = {
    'task.timeout.ms': 1,
    'consumer.group.protocol': 'consumer',
    'consumer.acks': 1,
    'partitioner.class': () => 0,
  };
  const streams = await cluster.running((builder) => input(builder).to('out'), {
    ...ignored,
    'enable.auto.commit': false,
    'max.block.ms': '9223372036854775807',
    'streams.logger': { warn: log, error: log },
  });
  expect(streams.state()).toBe('RUNNING');
  expect(lines.map((line) => line.split(' has no effect')[0])).toEqual(Object.keys(ignored));
  expect(cluster.warnings).toEqual([]);
  await cluster.run(streams.close());
});

test('the global consumer does not inherit the settings of the restore consumer', () => {
  const settings = readStreamsSettings({
    'application.id': 'a',
    'consumer.max.poll.records': 1,
    'restore.consumer.max.poll.records': 2,
  });
  expect(globalProperties('a', settings)).toMatchObject({ 'max.poll.records': '1' });
});
