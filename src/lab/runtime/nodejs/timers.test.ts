import { expect, onTestFinished, test, vi } from 'vitest';
import { browserClock } from '../../../base/host/browser/browser-clock.ts';
import { createPortHost } from '../../testing/port-host.ts';
import { LiveHandles } from './live-handles.ts';
import { setRuntime } from './runtime.ts';
import * as timers from './timers.ts';

test('the time in a timer’s callback counts as the process’s busy time', async () => {
  let nowMs = 0;
  vi.spyOn(browserClock, 'monotonicMs').mockImplementation(() => nowMs);
  const host = createPortHost();
  onTestFinished(() => host.dispose());
  const context = host.openProcess();
  setRuntime({ context, handles: new LiveHandles(() => {}) });
  await new Promise((resolve) =>
    timers.setTimeout(() => {
      nowMs += 500;
      context.scheduler.soon(resolve);
    }),
  );
  expect(await context.processes.list()).toMatchObject([{ busyMs: 500 }]);
});
