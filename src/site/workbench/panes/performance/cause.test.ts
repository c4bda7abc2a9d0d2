import { expect, test, vi } from 'vitest';
import { causeOf, warningOf } from './cause.ts';

vi.mock('virtual:brokerlab/course', () => ({ course: { texts: {} } }));

const shares = { clientCpu: 0.9, brokerCpu: 0.2, disk: 0, network: 0, replicas: 0, quota: 0 };
const runWith = (diagnosis) => ({ kind: 'producer', diagnosis: { shares, ...diagnosis } });
const threads = { limit: 'setting', wait: { cause: 'threads', machine: 'worker1' } };

test('on a busy computer, a task warns of the computer and keeps its answer', () => {
  const run = runWith({ ...threads, lateMs: 2.2, followerLag: 900 });
  expect(causeOf(run)).toMatch(/too busy.*900.*num\.io\.threads/);
  expect(warningOf(run)).toMatch(/^Your computer is too busy.*2\.2 ms.*repeat the run\.$/);
});

test('an experiment on a setting replaces the advice on it', () => {
  const run = runWith({ limit: 'computer', bufferShare: 0.9 });
  expect([[], ['batch.size']].map((varied) => causeOf(run, varied).includes('batch.size'))).toEqual(
    [true, false],
  );
});

test('the computer as the limit is not explained by the share of one of its processes', () => {
  expect(causeOf(runWith({ limit: 'computer' }))).toMatch(/^Limited by your computer: [^%]*cores/);
});

test('on a quiet computer, a task warns of nothing', () => {
  expect(warningOf(runWith(threads))).toBe('');
});

test('a task hides nothing if the computer is the limit', () => {
  const run = runWith({ limit: 'computer', loads: [{ machine: 'worker1' }] });
  expect(causeOf(run)).toContain('computer');
  expect(warningOf(run)).toBe(causeOf(run));
});

test('an experiment on another setting gives no advice on batch.size', () => {
  const run = { ...runWith({ limit: 'computer', bufferShare: 0.9 }), trial: { value: 'all' } };
  expect(causeOf(run, ['acks'])).not.toContain('batch.size');
});
