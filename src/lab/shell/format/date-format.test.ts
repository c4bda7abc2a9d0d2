import { expect, onTestFinished, test, vi } from 'vitest';
import { formatLogTime } from '../../../base/log-time.ts';
import { parseDate } from '../commands/support/parse-date.ts';
import { formatDate } from './date-format.ts';

test('the shell and Kafka’s logs have the time zone of the learner’s computer', () => {
  vi.stubEnv('TZ', 'Asia/Shanghai');
  onTestFinished(vi.unstubAllEnvs);
  const atMs = Date.UTC(2026, 0, 1, 20, 30);
  expect(formatLogTime(atMs)).toBe('2026-01-02 04:30:00,000');
  expect(formatDate('%F %T %z', atMs)).toBe('2026-01-02 04:30:00 +0800');
  expect(parseDate('2026-01-02 04:30', atMs)).toBe(atMs);
  expect(formatDate('%T %Z', atMs, 'UTC')).toBe('20:30:00 UTC');
});
