import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { startKafka } from '../../kafka/embedded/start-kafka.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { Arguments } from './command.ts';
import { kafka } from './kafka.ts';
import { readKafkaFlags } from './kafka-flags.ts';

const read = (line: string) => readKafkaFlags(new Arguments(line.split(' '), kafka));

test('a broker gets topics, settings, and an advertised address at which nothing listens', async () => {
  const [port, outer] = [await freePort(), await freePort()];
  const running = await startKafka({
    ...read(`--topic a:3 --topic b --set broker.rack=r=1 --advertise 127.0.0.1:${outer}`),
    port,
  });
  onTestFinished(running.stop);
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': `localhost:${port}` });
  onTestFinished(() => admin.close());
  expect(await admin.brokers()).toEqual([{ id: 1, host: '127.0.0.1', port: outer, rack: 'r=1' }]);
  expect((await admin.listTopics()).map(({ partitions }) => partitions.length)).toEqual([3, 1]);
});

test.each(['--topic a:0', '--set a', '--set log.dirs=x', '--advertise a:70000'])(
  '%s is refused',
  (line) => {
    expect(() => read(line)).toThrow(line.split(' ')[0]);
  },
);
