import { expect, test } from 'vitest';
import { cooperativeStickyAssignor, rangeAssignor, roundRobinAssignor } from './assignors.ts';
import { readConsumerConfig } from './consumer-config.ts';

const subscriptions = (members: Readonly<Record<string, readonly string[]>>) =>
  new Map(
    Object.entries(members).map(([id, topics]) => [id, { topics, owned: [], userData: null }]),
  );
const show = (assignments: ReadonlyMap<string, readonly { topic: string; partition: number }[]>) =>
  Object.fromEntries(
    [...assignments].map(([id, own]) => [id, own.map((p) => `${p.topic}${p.partition}`).join(' ')]),
  );

// These are the examples in Kafka's documentation of RangeAssignor and RoundRobinAssignor.
test('range gives each member a run of each topic', () => {
  const members = subscriptions({ C0: ['a', 'b'], C1: ['a', 'b'] });
  const counts = new Map([
    ['a', 3],
    ['b', 3],
  ]);
  expect(show(rangeAssignor.assign(members, counts))).toEqual({
    C0: 'a0 a1 b0 b1',
    C1: 'a2 b2',
  });
});

test('round robin deals all partitions out and skips who did not subscribe', () => {
  const members = subscriptions({ C0: ['t0'], C1: ['t0', 't1'], C2: ['t0', 't1', 't2'] });
  const counts = new Map([
    ['t0', 1],
    ['t1', 2],
    ['t2', 3],
  ]);
  expect(show(roundRobinAssignor.assign(members, counts))).toEqual({
    C0: 't00',
    C1: 't10',
    C2: 't11 t20 t21 t22',
  });
});

test('a topic that does not exist is left out', () => {
  const members = subscriptions({ C0: ['nope'] });
  expect(show(rangeAssignor.assign(members, new Map()))).toEqual({ C0: '' });
});

test('sticky balances members with different topics', () => {
  const members = subscriptions({ C0: ['a'], C1: ['a', 'b'], C2: ['a', 'b', 'c'] });
  const counts = new Map(Object.entries({ a: 1, b: 2, c: 3 }));
  expect(show(cooperativeStickyAssignor.assign(members, counts))).toEqual({
    C0: 'a0',
    C1: 'b0 b1',
    C2: 'c0 c1 c2',
  });
});

test('a mistyped assignor gets the names of the known ones', () => {
  const settings = { 'bootstrap.servers': 'a:1', 'partition.assignment.strategy': 'RangeAssigner' };
  expect(() => readConsumerConfig(settings)).toThrow(/RangeAssigner. .* RangeAssignor, /);
});
