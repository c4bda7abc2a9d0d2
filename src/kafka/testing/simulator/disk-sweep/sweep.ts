import { FileError } from '../../../../base/file-system.ts';
import { type DiskFault, FaultyDisk } from './faulty-disk.ts';

/** Works on a faulty disk, repairs it, goes on writing and restarts. Rejects if acknowledged data is then wrong. */
export type DiskWorkload = (disk: FaultyDisk) => Promise<void>;

export interface SweepResult {
  readonly runs: number;
  readonly failures: readonly string[];
}

/**
 * Runs a workload again and again. Its first file operation fails, then the second, and so on, in each way. The short
 * form fails only one operation of each sort on each sort of file.
 */
export async function sweep(workload: DiskWorkload, form: 'short' | 'full'): Promise<SweepResult> {
  const failures: string[] = [];
  let runs = 0;
  for (const kind of ['ENOSPC', 'EIO', 'short write'] as const) {
    const healthy = new FaultyDisk({ kind, at: Number.POSITIVE_INFINITY, isLasting: false });
    await workload(healthy);
    const { operations } = healthy;
    const faults = [...operations.keys()]
      .filter((at) => form === 'full' || operations.indexOf(operations[at] ?? '') === at)
      .flatMap((at) => [false, true].map((isLasting): DiskFault => ({ kind, at, isLasting })));
    for (const fault of faults) {
      await workload(new FaultyDisk(fault)).catch((error: unknown) => {
        const place = `${fault.isLasting ? 'from' : 'at'} ${fault.at} (${operations[fault.at]})`;
        failures.push(`${kind} ${place}: ${error}`);
      });
    }
    runs += faults.length;
  }
  return { runs, failures };
}

/** Returns undefined if the work fails with a disk error. Every other error is a bug. */
export async function unlessDiskFails<T>(work: () => Promise<T> | T): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return undefined;
  }
}
