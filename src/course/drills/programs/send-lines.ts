import type { Producer } from '../../../kafka/client/producer/producer.ts';

type Send = (line: string) => Promise<unknown>;

/** Sends lines of a journal, and returns the outcome of each. */
export type SendLines = (
  lines: readonly string[],
) => Promise<readonly PromiseSettledResult<unknown>[]>;

export function separately(send: Send): SendLines {
  return (lines) => Promise.allSettled(lines.map(send));
}

/** Each call is one transaction. A producer that cannot abort, such as a fenced one, fails from then on. */
export function inTransactions(producer: Producer, send: Send): SendLines {
  let isInitialized = false;
  let fatal: unknown;
  const transact = async (lines: readonly string[]) => {
    if (fatal !== undefined) throw fatal;
    if (!isInitialized) await producer.initTransactions();
    isInitialized = true;
    try {
      producer.beginTransaction();
      await Promise.all(lines.map(send));
      await producer.commitTransaction();
    } catch (error) {
      await producer.abortTransaction().catch(() => {
        fatal = error;
      });
      throw error;
    }
  };
  return async (lines) => {
    if (lines.length === 0) return [];
    const [outcome] = await Promise.allSettled([transact(lines)]);
    return lines.map(() => outcome);
  };
}
