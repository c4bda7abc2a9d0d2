import { expect, test } from 'vitest';
import { findApacheKafka } from '../processes/apache-kafka.ts';
import { apacheKafkaLauncher } from '../processes/broker-process.ts';
import { killClassrooms } from './kill-classrooms.ts';

const apache = findApacheKafka({ fetch: false });
if ('reason' in apache) process.stderr.write(`skipped: Apache Kafka (${apache.reason})\n`);

test('two servers on three brokers: one dies, and the other continues its class', async () => {
  const { sent, counted, filesLost } = await killClassrooms({ kills: 2 });
  expect(sent).toBeGreaterThan(0);
  expect(counted).toBe(sent);
  expect(filesLost).toBe(0);
}, 300_000);

test.skipIf('reason' in apache)(
  'two servers on Apache Kafka 3.8.0: one dies, and the other continues its class',
  async () => {
    if ('reason' in apache) return;
    const cluster = { launcher: apacheKafkaLauncher(apache), nodes: 1 };
    const { sent, counted, filesLost } = await killClassrooms({ kills: 2, cluster });
    expect(sent).toBeGreaterThan(0);
    expect(counted).toBe(sent);
    expect(filesLost).toBe(0);
  },
  300_000,
);
