import { expect, test } from 'vitest';
import type { StreamsBuilder } from '../dsl/streams-builder.ts';
import { TimeWindows } from '../dsl/windows.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import type { Row } from '../testing/text-driver.ts';

test('with windows, the partitions of a backlog advance together in time', async () => {
  const lab = await StreamsCluster.start({ in: 2 });
  for (const partition of [0, 1]) {
    const rows = Array.from({ length: 100 }, (_, index): Row => ['key', `${index}`, index]);
    await lab.send(rows, { partition });
  }
  const times: number[] = [];
  const program = (builder: StreamsBuilder) =>
    builder
      .stream('in')
      .peek((_key, value) => times.push(Number(value)))
      .groupByKey()
      .windowedBy(TimeWindows.ofSizeWithNoGrace(1000))
      .count();
  const streams = await lab.running(program, { 'max.poll.records': 10 });
  await lab.cluster.until(() => times.length === 200);
  const lateness = times.map((time, index) => Math.max(...times.slice(0, index + 1)) - time);
  expect(Math.max(...lateness)).toBeLessThan(20);
  await lab.run(streams.close());
});
