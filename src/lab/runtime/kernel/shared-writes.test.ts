import { afterEach, expect, test } from 'vitest';
import { createPortHost, type PortHost } from '../../testing/port-host.ts';

let host: PortHost | undefined;
afterEach(() => host?.dispose());

const path = '/var/log/data';
const chunk = (value: number, length: number) => new Uint8Array(length).fill(value);

/** A process that has written so much that it has a ring, and another one on the same machine. */
async function open() {
  host = createPortHost(new Map(), { sharesMemory: true });
  const [writer, reader] = [host.openProcess(), host.openProcess()];
  const file = writer.files.create(path);
  file.write(0, [chunk(1, 300_000)]);
  await file.flush();
  const messages = () => writer.kernel.postedCount;
  return { host, writer, reader, file, messages };
}

test('other processes see a write at once, although no message tells of it', async () => {
  const { reader, file, messages } = await open();
  const known = await reader.files.open(path);
  const before = messages();
  for (let at = 0; at < 1_000; at += 1) file.write(file.sizeBytes, [Uint8Array.of(at % 256)]);
  expect(messages()).toBe(before);
  const bytes = await known.read(300_000, 2_000);
  expect(bytes).toEqual(Uint8Array.from({ length: 1_000 }, (_, at) => at % 256));
  expect((await reader.files.stat(path))?.sizeBytes).toBe(301_000);
});

test('what does not fit into the ring is posted, and everything stays in order', async () => {
  const { file, messages } = await open();
  const before = messages();
  for (let round = 0; round < 30; round += 1) {
    file.write(file.sizeBytes, [chunk(round, 199_999)]);
    // Each round replaces the end of the one before.
    file.write(file.sizeBytes - 10, [chunk(200, 10)]);
    if (round % 10 === 9) file.truncate(file.sizeBytes - 5);
  }
  expect(messages()).toBeGreaterThan(before + 3);
  let position = 300_000;
  for (let round = 0; round < 30; round += 1) {
    const length = round % 10 === 9 ? 199_994 : 199_999;
    const bytes = Buffer.from(await file.read(position, length));
    const tail = length - 199_989;
    expect(bytes.equals(Buffer.concat([chunk(round, 199_989), chunk(200, tail)]))).toBe(true);
    position += length;
  }
  expect(file.sizeBytes).toBe(position);
});

test('a killed process loses nothing that it had written', async () => {
  const { host, writer, reader, file } = await open();
  const { processes } = host.kernel;
  file.write(300_000, [chunk(2, 100_000)]);
  const process = processes.get(writer.pid);
  if (process) processes.terminate(process, 137);
  await reader.kernel.call('wait', { pid: writer.pid });
  expect((await reader.files.stat(path))?.sizeBytes).toBe(400_000);
});

test('a process that writes nonsense into its ring is ended, as after a segmentation fault', async () => {
  const { host, reader } = await open();
  const broken = host.openProcess();
  const memory = new SharedArrayBuffer(256 + 4_096);
  // 100 bytes are said to be written, in a packet that is longer.
  new Int32Array(memory)[16] = 100;
  new Int32Array(memory, 256)[1] = 1_000_000;
  broken.kernel.post('shareWrites', { memory });
  expect(await reader.kernel.call('wait', { pid: broken.pid })).toEqual({ exitCode: 139 });
});
