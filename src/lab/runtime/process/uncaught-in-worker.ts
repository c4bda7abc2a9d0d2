/// <reference lib="webworker" />
import type { OnUncaught } from './run-program.ts';

export const onUncaughtInWorker: OnUncaught = (handler) => {
  self.addEventListener('error', (event) => {
    event.preventDefault();
    handler(event.error ?? event.message);
  });
  self.addEventListener('unhandledrejection', (event) => {
    event.preventDefault();
    handler(event.reason, event.promise);
  });
};
