import type { WorkerUrls } from './host-calls.ts';
import type { KernelHost } from './kernel/kernel-services.ts';

/** Returns the function that runs a process in a worker. `create` makes the workers. */
export function pooledWorkers(
  urls: WorkerUrls,
  create = (url: string) => new Worker(url, { type: 'module' }),
): KernelHost['startWorker'] {
  const program = new WorkerPool(() => create(urls.program), 1);
  const node = new WorkerPool(() => create(urls.node), 0);
  return (kind, start, onFailure) => {
    const worker = (kind === 'program' ? program : node).take();
    worker.onerror = (event) => {
      event.preventDefault();
      onFailure(event.message || `cannot load the ${kind} worker`);
    };
    worker.postMessage(start, [start.port as MessagePort]);
    return worker;
  };
}

/** Workers that are started before they are needed: a process then begins in a few milliseconds. */
class WorkerPool {
  readonly #start: () => Worker;
  readonly #spares: number;
  readonly #ready: Worker[] = [];

  constructor(start: () => Worker, spares: number) {
    this.#start = start;
    this.#spares = spares;
    this.#fill();
  }

  take(): Worker {
    const worker = this.#ready.shift() ?? this.#start();
    setTimeout(() => this.#fill(), refillDelayMs);
    return worker;
  }

  #fill(): void {
    while (this.#ready.length < this.#spares) this.#ready.push(this.#start());
  }
}

/** The process that was just started comes first. */
const refillDelayMs = 150;
