import { joinChunks } from '../../protocol/byte-writer.ts';
import type { CommittedBatch, LoadedSnapshot, RaftListener } from '../../raft/raft-listener.ts';
import {
  type Caller,
  childrenOf,
  creation,
  deletion,
  readZnode,
  update,
} from '../../zookeeper/client/znodes.ts';
import { bytes, decode, encode, int, long, record, vector } from '../../zookeeper/wire/jute.ts';
import { KeeperError } from '../../zookeeper/wire/keeper-error.ts';
import type { PartRequest } from '../../zookeeper/wire/messages.ts';

// Simplified: Kafka's controller sends changes to the brokers in LeaderAndIsr and UpdateMetadata requests. Ours stores
// metadata records below /brokerlab, and the brokers watch them.

export const ownRoot = '/brokerlab';
/** Has one child for each batch. The name is the batch's first offset. */
export const logPath = `${ownRoot}/log`;
/** Its data is the end offset of the latest snapshot. Its children `<end offset>-<position>` are the parts. */
export const snapshotPath = `${ownRoot}/snapshot`;

/** Limit for the content of one multi. It leaves room for headers within `jute.maxbuffer`. */
export const MULTI_BYTES_MAX = 1_000_000;
/** Keeps the list of batches short. Every broker reads that list after each change. */
export const SNAPSHOT_BYTES_MAX = 16 * 1024;

const values = vector(bytes);
const storedBatch = record({
  baseOffset: long,
  lastOffset: long,
  epoch: int,
  appendedAtMs: long,
  values,
});
const storedSnapshot = record({
  endOffset: long,
  epoch: int,
  lastContainedLogTimestampMs: long,
  values,
});

export function batchCreation(batch: CommittedBatch): PartRequest {
  return creation(`${logPath}/${padded(batch.baseOffset)}`, encode(storedBatch, batch));
}

/**
 * Passes the batches from `offset` on to the listener, and watches the log. Starts with the snapshot if the first of
 * them is already deleted. Rejects with KeeperError or DecodeError.
 */
export async function readLog(
  client: Caller,
  offset: number,
  listener: Omit<RaftListener, 'handleLeaderChange'>,
): Promise<void> {
  const offsets = (await childrenOf(client, logPath, { watch: true }))
    .map(Number)
    .filter(Number.isInteger);
  let next = offset;
  if (next < (offsets[0] ?? 0)) {
    const snapshot = await readSnapshot(client);
    listener.handleLoadSnapshot(snapshot);
    next = snapshot.endOffset;
  }
  while (next <= (offsets.at(-1) ?? -1)) {
    const batch = decode(storedBatch, await readBytes(client, `${logPath}/${padded(next)}`));
    listener.handleCommit(batch);
    next = Math.max(next, batch.lastOffset) + 1;
  }
}

/**
 * Returns the writes that store a snapshot and delete the previous one. They may be interrupted at any point. The
 * batches since the previous snapshot stay, for brokers that are a little behind.
 */
export async function snapshotWrites(
  client: Caller,
  snapshot: LoadedSnapshot,
): Promise<PartRequest[]> {
  const previous = Number((await readZnode(client, snapshotPath))?.text);
  if (snapshot.endOffset <= previous) return [];
  const oldParts = await childrenOf(client, snapshotPath);
  const oldBatches = (await childrenOf(client, logPath)).filter((name) => Number(name) < previous);
  const content = encode(storedSnapshot, snapshot);
  const writes: PartRequest[] = [];
  for (let at = 0; at < content.byteLength; at += MULTI_BYTES_MAX) {
    const path = `${snapshotPath}/${snapshot.endOffset}-${padded(at)}`;
    writes.push(creation(path, content.subarray(at, at + MULTI_BYTES_MAX)));
  }
  return [
    ...writes,
    update(snapshotPath, String(snapshot.endOffset)),
    // The first part goes first, so that a reader notices an incomplete snapshot.
    ...oldParts.map((name) => deletion(`${snapshotPath}/${name}`)),
    ...oldBatches.map((name) => deletion(`${logPath}/${name}`)),
  ];
}

async function readSnapshot(client: Caller): Promise<LoadedSnapshot> {
  const prefix = `${(await readZnode(client, snapshotPath))?.text}-`;
  const names = (await childrenOf(client, snapshotPath)).filter((name) => name.startsWith(prefix));
  if (names[0] !== prefix + padded(0)) throw new KeeperError('NoNode', snapshotPath);
  const parts = await Promise.all(
    names.map((name) => readBytes(client, `${snapshotPath}/${name}`)),
  );
  return decode(storedSnapshot, joinChunks(parts));
}

async function readBytes(client: Caller, path: string): Promise<Uint8Array> {
  const { data } = await client.call({ op: 'getData', path, watch: false });
  return data ?? new Uint8Array();
}

function padded(number: number): string {
  return String(number).padStart(12, '0');
}
