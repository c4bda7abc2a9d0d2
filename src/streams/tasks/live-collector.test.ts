import { expect, test } from 'vitest';
import { Produced } from '../dsl/settings.ts';
import { Serdes } from '../records/serdes.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { text } from '../testing/text-driver.ts';

test('a record that waits for its topic keeps its bytes if the serializer reuses them', async () => {
  const lab = await StreamsCluster.start();
  await lab.send([
    ['a', '1'],
    ['b', '2'],
    ['c', '3'],
  ]);
  const bytes = new Uint8Array(1);
  const serialize = (_topic: string, value: string | null) => bytes.fill(`${value}`.charCodeAt(0));
  const reusing = Serdes.serdeFrom<string>({ serialize }, text.deserializer());
  const streams = await lab.running((builder) =>
    builder.stream<string, string>('in').to('out', Produced.with(text, reusing)),
  );
  await lab.pass(1000);
  expect(await lab.read()).toEqual(['a=1', 'b=2', 'c=3']);
  await lab.run(streams.close());
});
