import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { Partition } from './partition.ts';
import type { Timeouts } from './timeouts.ts';

/**
 * Waits as for acks=all. Resolves with NONE or an error when all in-sync replicas have the records before
 * `requiredOffset`, or with REQUEST_TIMED_OUT after `timeoutMs`.
 */
export function untilReplicated(
  partition: Partition,
  requiredOffset: number,
  { timeouts, timeoutMs }: { readonly timeouts: Timeouts; readonly timeoutMs: number },
): Promise<ErrorCode> {
  return new Promise((resolve) => {
    const giveUpTimeout = timeouts.add(timeoutMs, () => {
      giveUp();
      resolve('REQUEST_TIMED_OUT');
    });
    const giveUp = partition.awaitReplicated(requiredOffset, (errorCode) => {
      giveUpTimeout();
      resolve(errorCode);
    });
  });
}
