import { onTestFinished } from 'vitest';
import { EfakProcess } from '../../../efak/testing/efak-process.ts';
import { firstSnapshot } from '../../../efak/testing/first-snapshot.ts';
import { nodeStreamsHost } from '../../../streams/nodejs/node-streams-host.ts';
import { StreamsClient } from '../../../streams/tasks/kafka-streams.ts';
import type { StreamsProperties } from '../../../streams/tasks/streams-config.ts';
import { textSerdes, topologyOf } from '../../../streams/testing/text-driver.ts';

/** Counts a topic's values, through a repartition topic and a store with a changelog. Runs for the current test. */
export async function countValues(topic: string, properties: StreamsProperties) {
  const seen: { counts: Record<string, number>; failure?: string } = { counts: {} };
  const topology = topologyOf((builder) =>
    builder
      .stream<string, string>(topic)
      .groupBy((_, value) => value)
      .count()
      .toStream()
      .foreach((value, count) => {
        seen.counts[value] = count;
      }),
  );
  const fail = (error: unknown) => {
    seen.failure = String(error);
  };
  const streams = new StreamsClient({ ...nodeStreamsHost(), fail }, topology, {
    ...textSerdes,
    'commit.interval.ms': 100,
    ...properties,
  });
  onTestFinished(async () => void (await streams.close()));
  await streams.start().catch(fail);
  return { seen: () => seen, close: () => streams.close() };
}

/** Starts the built EFAK for the current test. */
export async function watch(bootstrap: string, clientFile = '') {
  const efak = await EfakProcess.start({
    'c.efak.bootstrap.servers': bootstrap,
    'c.efak.client.config': clientFile,
  });
  onTestFinished(() => efak.dispose());
  return {
    log: () => efak.log,
    api: (path: string, body?: object) => efak.client.json(`/api/clusters/c/${path}`, body),
    snapshot: async () => firstSnapshot(await efak.client.fetch('/api/clusters/c/live')),
  };
}
