import { type ChildProcess, fork, type Serializable } from 'node:child_process';
import { availableParallelism } from 'node:os';

/**
 * A finished seed leaves almost no live objects, so a large young generation needs little garbage
 * collection. One thread for it is enough, because all cores are busy.
 */
const WORKER_OPTIONS = [
  '--min-semi-space-size=128',
  '--max-semi-space-size=128',
  '--initial-old-space-size=1000',
  '--single-threaded-gc',
];

/** Shares the jobs among one process of `script` for each core. There, the script calls `serveJobs`. */
export async function onAllCores<Outcome>(
  script: string,
  jobs: Iterator<Serializable>,
  onOutcome: (outcome: Outcome) => void,
): Promise<void> {
  const workers = Array.from({ length: availableParallelism() }, () =>
    fork(script, { execArgv: [...process.execArgv, ...WORKER_OPTIONS] }),
  );
  await Promise.all(workers.map((worker) => keepBusy(worker, jobs, onOutcome)));
}

function keepBusy<Outcome>(
  worker: ChildProcess,
  jobs: Iterator<Serializable>,
  onOutcome: (outcome: Outcome) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const next = () => {
      const { value, done } = jobs.next();
      if (done) worker.disconnect();
      else worker.send(value);
    };
    worker.on('message', (outcome: Outcome) => {
      onOutcome(outcome);
      next();
    });
    worker.on('exit', (code) => {
      if (code === 0) resolve();
      else reject(new Error(`a worker ended with ${code}`));
    });
    next();
  });
}

export function serveJobs<Job>(run: (job: Job) => Promise<unknown>): void {
  process.on('message', (job: Job) => {
    run(job).then(
      (outcome) => process.send?.(outcome),
      (error: unknown) => {
        console.error(`${JSON.stringify(job)}:`, error);
        process.exit(1);
      },
    );
  });
}
