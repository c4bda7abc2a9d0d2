import { expect, test, vi } from 'vitest';
import { FetchInterest, FetchPartition } from './fetch-partition.ts';
import { fetchRecords } from './log-reader.ts';

test('a record that arrives between a fetch’s first read and its wait ends that wait', async () => {
  const records = new Uint8Array(70);
  const log = { logStartOffset: 0, logEndOffset: 0, readRecent: () => records };
  const partition = {
    log,
    appendedBytes: 0,
    watchers: new Set(),
    endOffsetFor: () => log.logEndOffset,
    checkLeaderEpoch: () => 'NONE',
  };
  const never = () => () => undefined;
  const replicas = {
    leader: () => partition,
    clock: { monotonicMs: () => 0 },
    scheduler: { soon: queueMicrotask },
    timeouts: { add: never },
    onDispose: never,
  };
  const interest = new FetchInterest();
  const position = { fetchOffset: 0, lastFetchedEpoch: -1, partitionMaxBytes: 1024 };
  const asked = new FetchPartition({ topic: 'a', topicId: '', partition: 0 }, interest, position);
  const params = { minBytes: 1, maxBytes: 1024, maxWaitMs: 500, isolation: 'log-end' };
  const respond = vi.fn();

  void fetchRecords(replicas, { interest, all: [asked] }, params, never).then(respond);
  log.logEndOffset = 1;
  partition.appendedBytes = records.length;
  asked.onLogEnd();

  await new Promise(setImmediate);
  expect(respond).toHaveBeenCalledWith([expect.objectContaining({ records })]);
});
