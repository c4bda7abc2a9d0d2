import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { randomBelow } from '../../base/random.ts';
import { SortedMap } from './sorted-map.ts';

test('ranges stay right while the map grows over many pages and shrinks to nothing', () => {
  const random = new SeededRandom(1);
  const anyKey = () => String(randomBelow(random, 3000));
  const map = new SortedMap();
  const keys = new Set<string>();
  const check = () => {
    const [from = '', to = ''] = [anyKey(), anyKey()].sort();
    const sorted = [...keys].sort();
    expect(map.keys(from, to).join()).toBe(sorted.filter((key) => from <= key && key <= to).join());
    expect(map.keys(null, null).join()).toBe(sorted.join());
  };
  for (let step = 0; step < 4000; step++) {
    const key = anyKey();
    map.set(key, 1);
    keys.add(key);
    if (step % 200 === 0) check();
  }
  for (const key of keys) {
    map.delete(key);
    keys.delete(key);
    if (keys.size % 100 === 0) check();
  }
  map.set('again', 1);
  expect(map.keys('a', null)).toEqual(['again']);
});
