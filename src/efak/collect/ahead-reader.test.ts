import { expect, test } from 'vitest';
import { errorCodeOf } from '../../kafka/protocol/error-codes.ts';
import type { WatchedNode } from '../cluster/watched-node.ts';
import { AheadReader } from './ahead-reader.ts';
import { PartitionTrack } from './commit-track.ts';

test.each([
  ['NOT_LEADER_OR_FOLLOWER', 'open-transaction'],
  ['TOPIC_AUTHORIZATION_FAILED', 'records'],
] as const)('after a fetch with %s, the offset is followed by: %s', async (error, expected) => {
  const errorCodes = [errorCodeOf(error)];
  const ask = () => {
    const data = { errorCode: errorCodes.shift() ?? 0, highWatermark: 6, lastStableOffset: 5 };
    return Promise.resolve({ responses: [{ partitions: [{ ...data, abortedTransactions: [] }] }] });
  };
  const leader = { ask } as unknown as WatchedNode;
  const track = new PartitionTrack({ topic: 't', partition: 0 }, { atMs: 0, committed: 5, end: 6 });
  const reader = new AheadReader();
  for (let round = 0; round < 10; round += 1) {
    reader.look(track);
    await reader.ask(() => leader);
  }
  expect(reader.look(track)).toBe(expected);
});
