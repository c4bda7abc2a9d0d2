import { expect, onTestFinished, test } from 'vitest';
import { createPortHost } from '../../testing/port-host.ts';

const length = 100_000;
const filled = (value: number) => [new Uint8Array(length).fill(value)];

test.each([
  ['nothing', () => {}, [1]],
  ['an append', (file) => file.write(length, filled(2)), [1]],
  ['an overwrite', (file) => file.write(length / 2, filled(2)), [1, 2]],
  ['a truncation', (file) => [file.truncate(0), file.write(0, filled(2))], [2]],
])('a read that was announced is current after %s', async (_, change, values) => {
  const host = createPortHost();
  onTestFinished(() => host.dispose());
  const file = host.openProcess('worker1').files.create('/tmp/log');
  file.write(0, filled(1));
  file.readAhead(0, length);
  change(file);
  const [first, second] = await Promise.all([file.read(0, length), file.read(0, length)]);
  expect([...new Set(first)]).toEqual(values);
  expect(first.buffer === second.buffer).toBe(false);
});
