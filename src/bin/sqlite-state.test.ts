import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { randomBelow } from '../base/random.ts';
import { SeededRandom } from '../host/virtual/seeded-random.ts';
import { timeToBinary } from '../streams/state/binary-key.ts';
import { DiskWindows } from '../streams/state/disk-windows.ts';
import { MemoryWindows } from '../streams/state/memory-windows.ts';
import { TaskDisk } from '../streams/tasks/task-disk.ts';
import { sqliteStateFolder } from './sqlite-state.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'sqlite-state-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const value = (text: string) => new TextEncoder().encode(text);
const openDisk = () => new TaskDisk(sqliteStateFolder(folder).open('0_1'));

describe('a store on disk', () => {
  test('has what was saved after a commit, and its position in the changelog', () => {
    const disk = openDisk();
    const store = disk.openStore('counts');
    store.put('b', value('2'));
    store.put('a', value('1'));
    disk.save(() => 7, true);
    // Not committed: the process is killed before.
    store.put('a', null);
    store.put('c', value('3'));
    expect(store.get('a')).toBeNull();
    expect(store.keys(null, null)).toEqual(['b', 'c']);
    disk.close();

    const next = openDisk();
    const restored = next.openStore('counts');
    expect(restored.keys(null, null)).toEqual(['a', 'b']);
    expect(restored.keys('b', null)).toEqual(['b']);
    expect(restored.keys(null, 'a')).toEqual(['a']);
    expect(restored.get('a')).toEqual(value('1'));
    expect(next.position('counts')).toBe(7);
    next.close();
  });

  test('is written only when many changes are new', () => {
    const disk = openDisk();
    const store = disk.openStore('counts');
    store.put('a', value('1'));
    disk.save(() => 1, false);
    expect(store.size).toBe(0);
    for (let i = 0; i < 10_000; i++) store.put(`k${i}`, value('1'));
    disk.save(() => 10_001, false);
    expect(store.size).toBe(10_001);
    expect(disk.position('counts')).toBe(10_001);
    disk.clear('counts');
    expect(store.get('a')).toBeNull();
    expect(disk.position('counts')).toBeUndefined();
    disk.close();
  });
});

test('windows on disk answer as windows in memory do, also over saves and restarts', () => {
  const random = new SeededRandom(1);
  const below = (bound: number) => randomBelow(random, bound);
  // Some bases start with another base, followed by bytes that look like a time.
  const bases = ['', 'a', 'a\0', `a${timeToBinary(3)}`, '\xff'];
  const memory = new MemoryWindows(9);
  let disk = openDisk();
  let windows = new DiskWindows(disk.openStore('windows'), 9);
  for (let step = 1; step <= 1000; step++) {
    const base = bases[below(bases.length)] ?? '';
    const key = base + timeToBinary(below(20)) + String.fromCharCode(255 * below(2));
    const bytes = below(4) === 0 ? null : value(`${step}`);
    const [fromMs, toMs] = [below(22) - 2, below(22) - 2];
    const answers = [memory, windows].map((store) => {
      store.put(key, bytes);
      if (step % 70 === 0) store.expire(fromMs);
      const ranges = [store.between(base, fromMs, toMs), store.allBetween(fromMs, toMs)];
      return [store.get(key), store.keyAt(base, toMs)?.slice(0, -1), ...ranges];
    });
    expect(answers[1]).toEqual(answers[0]);
    if (step % 150 !== 0) continue;
    disk.save(() => step, true);
    disk.close();
    disk = openDisk();
    windows = new DiskWindows(disk.openStore('windows'), 9);
  }
  disk.close();
});
