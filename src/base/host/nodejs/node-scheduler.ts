import timers from 'node:timers';
import { DELAY_MS_MAX, type Scheduler } from '../../scheduler.ts';

// Taken once, so that the fake timers of a test do not stop a broker in its process.
const { setTimeout, clearTimeout, setImmediate } = timers;

export const nodeScheduler: Scheduler = {
  after(delayMs, task) {
    const timer = setTimeout(task, Math.min(delayMs, DELAY_MS_MAX));
    return { dispose: () => clearTimeout(timer) };
  },
  soon(task) {
    setImmediate(task);
  },
};
