import { expect, test } from 'vitest';
import { LabDisk, pageBytes } from './lab-disk.ts';

test('a returned page is reused, or else its memory is released', () => {
  const timers = [];
  const disk = new LabDisk({ memoryBytes: 8 * pageBytes }, (_ms, task) => timers.push(task));
  const pages = [disk.takePage(pageBytes), disk.takePage(pageBytes)];
  for (const page of pages) disk.givePage(page);
  disk.takePage(pageBytes);
  for (const task of timers) task();
  expect(pages.map(({ length }) => length)).toEqual([0, pageBytes]);
  expect(disk.takePage(pageBytes)).toHaveLength(pageBytes);
});
