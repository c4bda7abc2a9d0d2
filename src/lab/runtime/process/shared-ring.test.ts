import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { nodeScheduler } from '../../../base/host/nodejs/node-scheduler.ts';
import type { Packet } from './packet-channel.ts';
import { createRings, RingChannel } from './ring-channel.ts';
import { createRing, RingReader, RingWriter } from './shared-ring.ts';

const chunk = (value: number, length: number) => new Uint8Array(length).fill(value);

test('packets of all lengths wrap around the end of the ring', () => {
  const ring = createRing(65_536);
  const [writer, reader] = [new RingWriter(ring), new RingReader(ring)];
  for (let length = 0; length < 3_000; length += 7) {
    writer.writeBytes([chunk(length, length), chunk(1, 1_000)]);
    writer.writeControl(3, length + 1);
    expect(reader.take()).toEqual(Buffer.concat([chunk(length, length), chunk(1, 1_000)]).buffer);
    expect(reader.take()).toEqual({ kind: 3, value: length + 1 });
  }
  expect(reader.take()).toBeUndefined();
});

test('a packet that does not fit is refused before it overwrites anything', () => {
  const writer = new RingWriter(createRing(4_096));
  writer.writeBytes([chunk(1, 4_000)]);
  expect(writer.freeBytes).toBe(88);
  expect(() => writer.writeBytes([chunk(2, 81)])).toThrow('fits');
});

test('a damaged ring is a reset, not a crash', async () => {
  const [near, far] = createRings();
  const channel = new RingChannel(near, nodeScheduler);
  new RingWriter(far.outgoing).writeBytes([chunk(1, 10)]);
  // The packet's length.
  new Int32Array(near.incoming, 256)[1] = 1_000_000;
  const packet = await new Promise<Packet>((resolve) => channel.onPacket(resolve));
  expect(packet).toBe('reset');
  channel.close();
});

test('two threads that sleep between packets lose no wake-up', async () => {
  const [near, far] = createRings();
  const echo = new Worker(new URL('../../testing/ring-echo-thread.ts', import.meta.url), {
    workerData: far,
  });
  const rounds = 20_000;
  const channel = new RingChannel(near, nodeScheduler);
  const answers = new Promise<number>((resolve, reject) => {
    echo.once('error', reject);
    let received = 0;
    channel.onPacket(() => {
      received += 1;
      if (received === rounds) resolve(received);
      else channel.send(received);
    });
  });
  channel.send(0);
  expect(await answers).toBe(rounds);
  channel.close();
  await echo.terminate();
});
