import { expect, test, vi } from 'vitest';
import { SharedFlushes } from './shared-flushes.ts';

test('callers share a flush, but never one that started before their call', async () => {
  const started: PromiseWithResolvers<void>[] = [];
  const flushes = new SharedFlushes(() => {
    started.push(Promise.withResolvers());
    return started.at(-1)!.promise;
  });
  const first = flushes.run('/logs');
  const later = Promise.allSettled([flushes.run('/logs'), flushes.run('/logs')]);
  started[0]!.resolve();
  await first;
  await vi.waitUntil(() => started.length === 2);
  const last = flushes.run('/logs');
  started[1]!.reject(new Error('EIO'));
  expect((await later).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
  await vi.waitUntil(() => started.length === 3);
  started[2]!.resolve();
  await last;
});
