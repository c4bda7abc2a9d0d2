import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Admin } from '../client/admin/admin.ts';
import { Producer } from '../client/producer/producer.ts';
import { portableCodecs } from '../protocol/records/portable-codecs.ts';
import { startTestCluster } from '../testing/cluster.ts';

test('a host that loads zstd on demand loads it once, for the first topic that asks for it', async () => {
  const compressed: number[] = [];
  let loads = 0;
  const compress = (bytes: Uint8Array) => {
    compressed.push(bytes.length);
    return zstdCompressSync(bytes);
  };
  const loadZstd = () => {
    loads += 1;
    return Promise.resolve({
      compress,
      decompress: (bytes: Uint8Array) => zstdDecompressSync(bytes),
    });
  };
  const cluster = await startTestCluster({ codecs: portableCodecs({ loadZstd }) });
  expect(loads).toBe(0);
  const properties = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), properties);
  const configs = { 'compression.type': 'zstd' };
  await cluster.run(
    admin.createTopic({ name: 't', partitionCount: 3, replicationFactor: 1, configs }),
  );
  const producer = new Producer(cluster.client(), properties);
  await cluster.run(producer.sendAndWait({ topic: 't', value: new Uint8Array(5000) }));
  expect(loads).toBe(1);
  expect(compressed).toEqual([expect.closeTo(5000, -2)]);
  admin.close();
});
