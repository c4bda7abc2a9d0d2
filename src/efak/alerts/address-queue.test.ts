import { expect, test } from 'vitest';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { VirtualScheduler } from '../../base/host/virtual/virtual-scheduler.ts';
import { AddressQueue } from './address-queue.ts';
import type { AlertRule } from './alert-rule.ts';
import type { QueuedAlert } from './alert-store.ts';

const hourMs = 3_600_000;

/** The queue of one address with the rules 1 to 5, and a stand-in for its receiver. */
function openQueue(fields: Partial<AlertRule> = {}) {
  const clock = new VirtualClock();
  const scheduler = new VirtualScheduler(clock);
  const stop = new AbortController();
  const startMs = clock.nowMs();
  const rule = {
    channel: 'webhook',
    url: 'http://127.0.0.1/',
    template: '',
    isSilent: false,
    ...fields,
  };
  const rules = new Map([1, 2, 3, 4, 5].map((id) => [id, { ...rule, id } as AlertRule]));
  const receiver = { statusFor: (_names: string): number => 200 };
  /** Each request as its second and the names of its alerts. */
  const posts: string[] = [];
  const reports: string[] = [];
  const queue = new AddressQueue({
    clock,
    scheduler,
    signal: stop.signal,
    hosts: ['127.0.0.1'],
    mail: undefined as never,
    async post(_url, body) {
      const names = body.match(/(?<=#)\w+/g)!.join();
      posts.push(`${(clock.nowMs() - startMs) / 1_000} ${names}`);
      return { status: receiver.statusFor(names), text: '' };
    },
    ruleOf: ({ ruleId }) => rules.get(ruleId),
    onDeliveryChanged: (alerts) => reports.push(...alerts.map(({ delivery }) => delivery)),
  });
  function add(ruleId: number, name: string): QueuedAlert {
    const event = { ruleId, atMs: clock.nowMs(), state: 'PROBLEM', message: `#${name}` } as const;
    const alert = { ...event, value: 1, delivery: '', isWaiting: true };
    queue.add(alert);
    return alert;
  }
  const advance = (ms: number) => scheduler.advance(ms);
  return { add, advance, rules, receiver, posts, reports, stop };
}

test('an alert is retried for 24 hours, with pauses that double up to a minute', async () => {
  const { add, advance, receiver, posts, reports } = openQueue();
  receiver.statusFor = () => 502;
  const alert = add(1, 'a');
  await advance(24 * hourMs);
  const seconds = posts.slice(0, 9).map((post) => Number.parseInt(post, 10));
  expect(seconds).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183]);
  expect(alert.isWaiting).toBe(true);
  await advance(60_000);
  expect(alert.isWaiting).toBe(false);
  expect(reports).toEqual(['will retry: HTTP 502', 'not sent in 24 hours: HTTP 502']);
});

test('a rule that backs off keeps its order, holds up no other, and starts afresh after a success', async () => {
  const { add, advance, receiver, posts } = openQueue();
  receiver.statusFor = (name) => (name !== 'other' && posts.length < 4 ? 500 : 200);
  add(1, 'first');
  add(1, 'second');
  add(2, 'other');
  await advance(10_000);
  expect(posts.splice(0)).toEqual(['0 first', '0 other', '1 first', '3 first', '3 second']);
  add(1, 'third');
  await advance(1_000);
  expect(posts).toEqual(['10 third', '11 third']);
});

test('a rule that is always due again does not starve one that has waited longer', async () => {
  const { add, advance, receiver, posts } = openQueue({
    channel: 'dingtalk',
    template: '"{text} {limit}"',
  });
  receiver.statusFor = (name) => (name === 'refused' ? 400 : 200);
  add(1, 'refused');
  add(2, 'good');
  await advance(4_000);
  expect(posts).toEqual(['0 refused', '3.2 good']);
});

test('after HTTP 429, the whole address rests for a minute', async () => {
  const { add, advance, receiver, posts } = openQueue();
  receiver.statusFor = () => (posts.length === 1 ? 429 : 200);
  add(1, 'a');
  add(2, 'b');
  await advance(hourMs);
  expect(posts).toEqual(['0 a', '60 b', '60 a']);
});

test('a message to a robot leaves out the alerts of silent, deleted and differently signed rules', async () => {
  const { add, advance, rules, posts } = openQueue({ channel: 'dingtalk' });
  const alerts = ['a', 'silent', 'deleted', 'signed', 'b'].map((name, at) => add(at + 1, name));
  rules.set(2, { ...rules.get(2)!, isSilent: true }).set(4, { ...rules.get(4)!, secret: 's' });
  rules.delete(3);
  await advance(10_000);
  expect(posts).toEqual(['0 a,b', '3.2 signed']);
  expect(alerts.slice(1, 3)).toMatchObject([
    { delivery: 'silent' },
    { delivery: 'not sent: the rule was deleted' },
  ]);
});

test('alerts that exceed a robot’s limit together go out in several messages', async () => {
  const { add, advance, posts } = openQueue({ channel: 'dingtalk' });
  for (const [at, name] of ['a', 'b', 'c'].entries()) add(at + 1, `${name} ${'x'.repeat(8_000)}`);
  await advance(10_000);
  expect(posts).toEqual(['0 a,b', '3.2 c']);
});

test('an alert to a host that the settings forbid is not retried', async () => {
  const { add, advance, posts } = openQueue({ url: 'http://localhost/' });
  const alert = add(1, 'a');
  await advance(0);
  expect(alert).toMatchObject({ isWaiting: false, delivery: expect.stringMatching(/^not sent: /) });
  expect(posts).toEqual([]);
});

test('the 1,001st waiting alert displaces the oldest', () => {
  const { add } = openQueue();
  const alerts = Array.from({ length: 1_001 }, (_, at) => add(1, `${at}`));
  expect(alerts.filter(({ isWaiting }) => !isWaiting)).toMatchObject([
    { message: '#0', delivery: 'not sent: 1000 newer alerts wait for this address' },
  ]);
});

test('when EFAK stops during a request, nothing more is sent or reported', async () => {
  const { add, advance, receiver, posts, reports, stop } = openQueue();
  receiver.statusFor = () => {
    stop.abort();
    return 200;
  };
  add(1, 'a');
  add(2, 'b');
  await advance(hourMs);
  expect([posts, reports]).toEqual([['0 a'], []]);
});
