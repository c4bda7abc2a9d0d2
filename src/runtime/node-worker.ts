/// <reference lib="webworker" />
import { browserClock } from '../host/browser/browser-clock.ts';
import { createBrowserRandom } from '../host/browser/browser-random.ts';
import { BrowserScheduler } from '../host/browser/browser-scheduler.ts';
import { runNode } from './nodejs/run-node.ts';
import { ProcessContext } from './process/process-context.ts';
import type { ProcessStart } from './system-calls.ts';

// With the service worker's cache, a program could replace the site's pages. A new worker would have the cache again.
Reflect.deleteProperty(WorkerGlobalScope.prototype, 'caches');
Reflect.deleteProperty(self, 'Worker');

/** A worker that is a Node process: learners' own programs. */
self.onmessage = (event: MessageEvent<ProcessStart>) => {
  const scheduler = new BrowserScheduler();
  const random = createBrowserRandom();
  const host = { clock: browserClock, random, scheduler, compression: {} };
  const context = new ProcessContext(event.data, host);
  void runNode(context);
};
