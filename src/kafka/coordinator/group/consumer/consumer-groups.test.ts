import { expect, test } from 'vitest';
import { ConsumerGroupLab } from '../../testing/consumer-group-lab.ts';

test('members share the partitions evenly, and a leaving member passes its partitions on', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 1, topics: { orders: 6 } });
  const first = lab.join(['orders']);
  await lab.settle();
  expect(first.owned.size).toBe(6);
  const second = lab.join(['orders']);
  const third = lab.join(['orders']);
  await lab.settle();
  expect([first, second, third].map(({ owned }) => owned.size)).toEqual([2, 2, 2]);
  second.leave();
  await lab.settle();
  expect([first, third].map(({ owned }) => owned.size)).toEqual([3, 3]);
  expect(lab.described()).toMatchObject({ groupState: 'Stable', assignorName: 'uniform' });
});

test('a killed member loses its partitions when its session expires, not before', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 2, topics: { orders: 4 } });
  const victim = lab.join(['orders']);
  const heir = lab.join(['orders']);
  await lab.settle();
  victim.kill();
  await lab.advance(40_000);
  expect(heir.owned.size).toBe(2);
  await lab.settle();
  expect(heir.owned.size).toBe(4);
});

test('a member that does not give up its partitions is removed after its rebalance timeout', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 3, topics: { orders: 2 } });
  const stubborn = lab.join(['orders'], { isStubborn: true });
  await lab.settle();
  const other = lab.join(['orders']);
  await lab.advance(30_000);
  expect([stubborn.owned.size, other.owned.size]).toEqual([2, 0]);
  await lab.advance(60_000);
  expect(other.owned.size).toBeGreaterThan(0);
});

test('a static member that comes back gets its partitions without a rebalance', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 4, topics: { orders: 4 } });
  const before = lab.join(['orders'], { instanceId: 'one' });
  const other = lab.join(['orders']);
  await lab.settle();
  const { groupEpoch } = lab.described();
  const owned = [...before.owned].toSorted();
  before.leave();
  await lab.advance(10_000);
  expect(other.owned.size).toBe(2);
  const after = lab.join(['orders'], { instanceId: 'one' });
  await lab.settle();
  expect([...after.owned].toSorted()).toEqual(owned);
  expect(lab.described().groupEpoch).toBe(groupEpoch);
});

test('new partitions, new topics and regular expressions reach the members', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 5, topics: { orders: 1 } });
  const member = lab.join([], { regex: 'or.*' });
  await lab.settle();
  lab.setTopic('orders', 3);
  lab.setTopic('oranges', 1);
  lab.setTopic('pears', 1);
  await lab.settle();
  expect([...member.owned].toSorted()).toEqual(['oranges-0', 'orders-0', 'orders-1', 'orders-2']);
});

test('the range assignor gives each member the same partitions of topics alike', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 6, topics: { left: 4, right: 4 } });
  const members = [1, 2].map(() => lab.join(['left', 'right'], { assignor: 'range' }));
  await lab.settle();
  for (const { owned } of members) {
    const numbersOf = (topic: string) =>
      [...owned].filter((each) => each.startsWith(topic)).map((each) => each.split('-')[1]);
    expect(numbersOf('left').toSorted()).toEqual(numbersOf('right').toSorted());
  }
});

test('another broker that takes over the coordinator continues with the same epochs', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 7, topics: { orders: 4 } });
  const members = [1, 2].map(() => lab.join(['orders']));
  await lab.settle();
  const before = lab.described();
  await lab.failOver();
  await lab.settle();
  expect(lab.described()).toEqual(before);
  members[0]?.kill();
  await lab.settle();
  expect(members[1]?.owned.size).toBe(4);
});

/** The lab checks after each step that no partition has two owners. */
test.for(Array.from({ length: 40 }, (_, seed) => seed))(
  'seed %i: joins, leaves, kills, failovers and new partitions converge',
  async (seed) => {
    const lab = await ConsumerGroupLab.start({ seed, topics: { orders: 7, invoices: 3 } });
    for (let step = 0; step < 60; step += 1) await lab.randomStep();
    await lab.settle();
    lab.expectConverged();
  },
);

test('a classic group becomes a consumer group while it works, and a classic one again', async () => {
  const lab = await ConsumerGroupLab.start({
    ...{ seed: 8, topics: { orders: 6 }, migrationPolicy: 'bidirectional' },
  });
  const classic = [1, 2].map(() => lab.joinClassic(['orders']));
  await lab.settle();
  expect(lab.listed()).toMatchObject({ groupType: 'classic', groupState: 'Stable' });
  const modern = lab.join(['orders']);
  await lab.settle();
  expect(lab.listed()).toMatchObject({ groupType: 'consumer', groupState: 'Stable' });
  expect([modern, ...classic].map(({ owned }) => owned.size)).toEqual([2, 2, 2]);
  expect(lab.described().members?.map(({ memberType }) => memberType)).toEqual([0, 0, 1]);
  modern.leave();
  await lab.settle();
  expect(lab.listed()).toMatchObject({ groupType: 'classic', groupState: 'Stable' });
  expect(classic.map(({ owned }) => owned.size)).toEqual([3, 3]);
});

test('without a migration policy, a classic group refuses members with the new protocol', async () => {
  const lab = await ConsumerGroupLab.start({ seed: 9, topics: { orders: 2 } });
  const classic = lab.joinClassic(['orders']);
  await lab.settle();
  const modern = lab.join(['orders']);
  await lab.settle();
  expect([classic.owned.size, modern.owned.size]).toEqual([2, 0]);
  expect(modern.lastError).toBe('GROUP_ID_NOT_FOUND');
});

test.for(Array.from({ length: 40 }, (_, seed) => seed))(
  'seed %i: members of both protocols converge',
  async (seed) => {
    const topics = { orders: 5 };
    const lab = await ConsumerGroupLab.start({ seed, topics, migrationPolicy: 'bidirectional' });
    for (let step = 0; step < 50; step += 1) await lab.randomMigrationStep();
    await lab.settle();
    lab.expectConverged();
  },
);
