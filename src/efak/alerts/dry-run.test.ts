import { expect, test } from 'vitest';
import type { Mean } from '../store/metric-store.ts';
import type { AlertRule } from './alert-rule.ts';
import { dryRun } from './dry-run.ts';

const minuteMs = 60_000;
const base = {
  id: 0,
  cluster: 'c',
  channel: 'webhook',
  url: '',
  template: '',
  isSilent: false,
} as const;
const lagRule: AlertRule = {
  ...base,
  ...{ kind: 'group-lag', target: 'billing', threshold: 100, forSeconds: 90 },
};

/** Minutes with their mean. A missing minute has no value. */
function minutes(values: readonly (number | undefined)[]): readonly Mean[] {
  return values.flatMap((value, index) =>
    value === undefined ? [] : [{ fromMs: index * minuteMs, toMs: (index + 1) * minuteMs, value }],
  );
}

/** `lags` are the values of the rule, `brokers` tells when EFAK watched the cluster. */
async function tryOut(
  rule: AlertRule,
  lags: readonly (number | undefined)[],
  brokers: readonly (number | undefined)[] = lags.map(() => 3),
) {
  const stored = { 'group-lag billing': minutes(lags), 'active-brokers ': minutes(brokers) };
  const means = (series: { kind: string; name: string }) =>
    Promise.resolve(stored[`${series.kind} ${series.name}` as keyof typeof stored]);
  return await dryRun({ means }, rule, lags.length * minuteMs);
}

test('a rule fires when its value has been wrong for long enough, and ends when it is fine', async () => {
  const result = await tryOut(lagRule, [0, 150, 0, 150, 300, 200, 50, 0, 500, 500]);
  expect(result).toEqual({
    fromMs: 0,
    toMs: 10 * minuteMs,
    firings: [
      { fromMs: 4.5 * minuteMs, toMs: 6 * minuteMs, value: 300, worstValue: 300, end: 'normal' },
      {
        ...{ fromMs: 9.5 * minuteMs, toMs: 10 * minuteMs },
        ...{ value: 500, worstValue: 500, end: 'still-firing' },
      },
    ],
    firingCount: 2,
    gaps: [],
  });
});

test('an unknown value does not end an alert, but a time without EFAK does', async () => {
  const lags = [200, 200, undefined, undefined, 250, undefined, undefined, 200, 200, 0];
  const brokers = [3, 3, 3, 3, 3, undefined, undefined, 3, 3, 3];
  const result = await tryOut(lagRule, lags, brokers);
  expect(result.gaps).toEqual([
    { fromMs: 2 * minuteMs, toMs: 4 * minuteMs, reason: 'value-unknown' },
    { fromMs: 5 * minuteMs, toMs: 7 * minuteMs, reason: 'not-watched' },
  ]);
  expect(result.firings).toEqual([
    {
      ...{ fromMs: 1.5 * minuteMs, toMs: 5 * minuteMs },
      ...{ value: 200, worstValue: 250, end: 'no-history' },
    },
    {
      ...{ fromMs: 8.5 * minuteMs, toMs: 9 * minuteMs },
      ...{ value: 200, worstValue: 200, end: 'normal' },
    },
  ]);
});

test('fewer active brokers are worse', async () => {
  const rule = {
    ...base,
    kind: 'active-brokers',
    target: '',
    threshold: 3,
    forSeconds: 0,
  } as const;
  const { firings } = await tryOut(rule, [0, 0, 0, 0, 0], [3, 2, 0, 1, 3]);
  expect(firings).toEqual([
    { fromMs: minuteMs, toMs: 4 * minuteMs, value: 2, worstValue: 0, end: 'normal' },
  ]);
});

test('without history, the whole time is a gap', async () => {
  const { firings, gaps } = await tryOut(lagRule, [undefined, undefined], [3, 3]);
  expect(firings).toEqual([]);
  expect(gaps).toEqual([{ fromMs: 0, toMs: 2 * minuteMs, reason: 'value-unknown' }]);
});
