// The worker of a tool, a server or a shell. A message names the program.
import { startWorker } from './worker-entry.ts';

startWorker(async () => (await import('./process/process-worker.ts')).onMessage);
