import type { LogConfig } from '../../../storage/log/log-config.ts';
import type { DiskWorkload } from './sweep.ts';
import { SweptPartition } from './swept-partition.ts';

/** Three batches fit into a segment. */
const small = { segmentBytes: 250 };

function workload(
  config: Partial<LogConfig>,
  work: (partition: SweptPartition) => Promise<void>,
): DiskWorkload {
  return async (disk) => {
    const partition = new SweptPartition(disk, config);
    await partition.start();
    await work(partition);
    disk.repair();
    await partition.send('xy');
    await partition.start();
    await partition.check();
    await partition.send('z');
    await partition.shutdown();
    await partition.start();
    await partition.check();
  };
}

export const partitionWorkloads: Readonly<Record<string, DiskWorkload>> = {
  'appends that fill the indexes': workload({}, (partition) => partition.send('a'.repeat(260))),

  'rolls, epochs and restarts': workload({ ...small, flushMessages: 2 }, async (partition) => {
    await partition.send('abcd');
    partition.epoch++;
    await partition.send('abcd');
    await partition.checkpoint();
    await partition.start();
    partition.epoch++;
    await partition.send('ab');
    await partition.shutdown();
    await partition.start();
  }),

  'transactions and retention': workload(small, async (partition) => {
    await partition.transact('ab', 'ABORT');
    await partition.transact('abc', 'COMMIT');
    await partition.transact('abc', 'ABORT');
    await partition.checkpoint();
    await partition.start();
    await partition.send('a');
    await partition.expire();
    await partition.shutdown();
    await partition.start();
  }),

  compaction: workload(
    { ...small, cleanupPolicy: ['compact'], minCleanableDirtyRatio: 0 },
    async (partition) => {
      await partition.transact('ab', 'ABORT');
      await partition.transact('abab', 'COMMIT');
      await partition.transact('ac', 'ABORT');
      await partition.send('bd');
      await partition.checkpoint();
      await partition.compact();
      await partition.send('abd');
      await partition.compact();
      await partition.start();
    },
  ),

  truncation: workload(small, async (partition) => {
    await partition.send('abcdefgh');
    await partition.checkpoint();
    await partition.truncateTo(2);
    partition.epoch++;
    await partition.send('abcde');
    await partition.start();
    await partition.truncateFully(20);
  }),

  deletion: workload(small, async (partition) => {
    await partition.send('abcdefgh');
    await partition.deleteRecords(7);
    await partition.checkpoint();
    await partition.delete();
    await partition.send('ab');
  }),
};
