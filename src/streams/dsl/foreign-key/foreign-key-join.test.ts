import { expect, test } from 'vitest';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { randomBelow } from '../../../base/random.ts';
import { StreamsCluster } from '../../testing/streams-cluster.ts';
import type { Program, Row } from '../../testing/text-driver.ts';

test.each([
  ['join', 0],
  ['join', 10_000],
  ['leftJoin', 0],
  ['leftJoin', 10_000],
] as const)(
  '%s with a cache of %i bytes ends as the join of the last rows, over partitions and restarts',
  async (method, cacheBytes) => {
    const kafka = await StreamsCluster.start({ orders: 2, customers: 3, out: 1 });
    const random = new SeededRandom(1);
    const below = (bound: number) => randomBelow(random, bound);
    const program: Program = (b) => {
      const orders = b.table<string, string>('orders');
      orders[method as 'leftJoin'](
        b.table<string, string>('customers'),
        (order) => (order === 'c0' ? undefined : order),
        (order, name) => `${order}/${name}`,
      )
        .toStream()
        .to('out');
    };
    const last = new Map<string | null, string | null>();
    for (let round = 0; round < 3; round++) {
      const rows = Array.from({ length: 120 }, (_, i): Row => {
        const isDeleted = below(5) === 0;
        if (below(8) === 0) return [`c${1 + below(7)}`, isDeleted ? null : `n${i}`, i, 'customers'];
        return [`o${below(30)}`, isDeleted ? null : `c${below(8)}`, i, 'orders'];
      });
      for (const [key, value] of rows) last.set(key, value);
      await kafka.send(rows);
      const streams = await kafka.running(program, { 'statestore.cache.max.bytes': cacheBytes });
      await kafka.pass(3000);
      await kafka.run(streams.close());
      const table = new Map((await kafka.read()).map((line) => [line.split('=')[0], line]));
      const expected = [...last]
        .filter(
          ([key, order]) =>
            key?.startsWith('o') && order && (method === 'leftJoin' || last.get(order)),
        )
        .map(([key, order]) => `${key}=${order}/${last.get(order) ?? null}`);
      expect([...table.values()].filter((line) => !line.endsWith('=null')).sort()).toEqual(
        expected.sort(),
      );
    }
  },
);

test.each([[[null]], [['none again']], [[null, 'c2']]])(
  'join removes a row whose foreign key becomes null, if %j follows at once',
  async (later) => {
    const kafka = await StreamsCluster.start({ in: 1, customers: 1, out: 1 });
    const program: Program = (b) =>
      b
        .table<string, string>('in')
        .join(
          b.table<string, string>('customers'),
          (order) => (order.startsWith('none') ? null : order),
          (order, name) => `${order}/${name}`,
        )
        .toStream()
        .to('out');
    await kafka.send([
      ['c1', 'Ann', 0, 'customers'],
      ['k', 'c1'],
    ]);
    await kafka.running(program, { 'statestore.cache.max.bytes': 0 });
    await kafka.pass(3000);
    await kafka.send(['none', ...later].map((value) => ['k', value]));
    await kafka.pass(3000);
    const results = await kafka.read();
    expect([results[0], results.at(-1)]).toEqual(['k=c1/Ann', 'k=null']);
  },
);
