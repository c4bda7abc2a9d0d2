import { expect, test } from 'vitest';
import type { ClusterSnapshot, GroupSummary, TopicSummary } from '../collect/cluster-snapshot.ts';
import { type AlertRule, type RuleKind, valueFor } from './alert-rule.ts';

const group: GroupSummary = {
  ...{ groupId: 'billing', state: 'Stable', members: 1, topics: ['orders'], health: 'ok' },
  ...{ lag: 70, timeLag: { seconds: 70, isAtLeast: false }, isLagAtLeast: false },
  diagnosis: { status: 'slow' },
};
const topic: TopicSummary = {
  ...{ name: 'orders', partitions: 3, underReplicated: 0, offline: 0, endOffsets: 9, sizeBytes: 9 },
  ...{ recordsPerSecond: 70, isRateAtLeast: false, idle: { seconds: 70, isAtLeast: false } },
};

function valueWith(kind: RuleKind, threshold: number, isAtLeast: boolean): number | undefined {
  const time = { seconds: 70, isAtLeast };
  const snapshot: ClusterSnapshot = {
    ...{ alias: 'c', atMs: 0, state: 'answering', brokers: [], events: [] },
    ...{ topicCount: 1, groupCount: 1 },
    groups: [{ ...group, timeLag: time, isLagAtLeast: isAtLeast }],
    topics: [{ ...topic, idle: time, isRateAtLeast: isAtLeast }],
  };
  const rule: AlertRule = {
    ...{ id: 1, cluster: 'c', kind, target: kind.startsWith('group') ? 'billing' : 'orders' },
    ...{ threshold, forSeconds: 0, channel: 'webhook', url: '', template: '', isSilent: false },
  };
  return valueFor(rule, snapshot);
}

test.each([
  'group-lag',
  'group-seconds',
  'topic-idle-seconds',
  'topic-records-per-second',
] as const)(
  '%s: a part of the value can exceed the limit, but cannot show that all is well',
  (kind) => {
    expect([valueWith(kind, 60, false), valueWith(kind, 100, false)]).toEqual([70, 70]);
    expect([valueWith(kind, 60, true), valueWith(kind, 100, true)]).toEqual([70, undefined]);
  },
);

test('a slow group may be stuck on a partition whose lag is unknown', () => {
  const values = [false, true].map((isAtLeast) => valueWith('group-stuck', 0, isAtLeast));
  expect(values).toEqual([0, undefined]);
});
