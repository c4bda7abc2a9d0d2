import { expect, test } from 'vitest';
import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import { errorNameOf } from '../../protocol/error-codes.ts';
import { listOffsetsRequest } from '../../protocol/schemas/02-list-offsets.ts';
import type { RequestContext } from '../network/request-context.ts';
import { labTopic, type ReplicaLab, replicaLab } from '../testing/replication/replica-lab.ts';
import { listOffsetsRoute } from './02-list-offsets.ts';

const timestamps = { latest: -1, earliest: -2 } as const;

async function offsetOf(
  it: ReplicaLab,
  which: keyof typeof timestamps,
  { replicaId = -1, apiVersion = 7, times = 1 } = {},
): Promise<number | string> {
  const asked = { partitionIndex: 0, currentLeaderEpoch: -1, timestamp: timestamps[which] };
  const request = encodeMessage(listOffsetsRequest, apiVersion, {
    replicaId,
    topics: [{ name: labTopic, partitions: Array(times).fill(asked) }],
  });
  const context = { apiVersion, node: { replicas: it.replicas(2) } } as unknown as RequestContext;
  const decoded = decodeMessage(listOffsetsRequest, apiVersion, request);
  const outcome = await listOffsetsRoute.handle(context, decoded);
  const message = outcome.kind === 'response' ? outcome.message : {};
  const { topics } = message as {
    topics: { partitions: { errorCode: number; offset: number }[] }[];
  };
  const { errorCode = -1, offset = -1 } = topics[0]?.partitions[0] ?? {};
  return errorCode === 0 ? offset : errorNameOf(errorCode);
}

test('KIP-207: a new leader names no end for consumers before it knows how far its predecessor had committed', async () => {
  const it = replicaLab();
  await it.start(1, 2);
  await it.createPartition([1, 2, 3]);
  it.append(1, 'a', 'b', 'c');
  await it.settle();
  it.crash(1);
  await it.lead(2, [2, 3]);
  expect(await offsetOf(it, 'latest')).toBe('OFFSET_NOT_AVAILABLE');
  expect(await offsetOf(it, 'latest', { apiVersion: 4 })).toBe('LEADER_NOT_AVAILABLE');
  expect(await offsetOf(it, 'earliest')).toBe(0);
  // Followers also replicate uncommitted records.
  expect(await offsetOf(it, 'latest', { replicaId: 3 })).toBe(3);
  await it.start(3);
  await it.advance(1_000);
  expect(await offsetOf(it, 'latest')).toBe(3);
});

test('a partition that stands in the request twice is refused', async () => {
  const it = replicaLab();
  await it.start(1, 2);
  await it.createPartition([2]);
  expect(await offsetOf(it, 'latest')).toBe(0);
  expect(await offsetOf(it, 'latest', { times: 2 })).toBe('INVALID_REQUEST');
});
