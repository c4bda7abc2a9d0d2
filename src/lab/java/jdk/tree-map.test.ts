import { expect, test } from 'vitest';
import { TreeMap } from './tree-map.ts';

test('put compares a key once on each level, and replaces the value of an equal key', () => {
  const compared = [];
  const map = new TreeMap((a, b) => {
    compared.push(b);
    return a - b;
  });
  for (const key of [2, 1, 3]) map.put(key, 'old');
  compared.length = 0;
  expect(map.put(4, 'new')).toBeNull();
  expect(compared).toEqual([2, 3]);
  const changes = map.changes();
  expect(map.put(1, 'new')).toBe('old');
  expect([map.size(), map.changes(), map.get(1)]).toEqual([4, changes, 'new']);
  expect(() => map.headMap(3).put(4, 'outside')).toThrow('key out of range');
});
