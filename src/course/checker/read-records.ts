import { bytesToHex } from '@noble/hashes/utils.js';
import type { Admin } from '../../kafka/client/admin/admin.ts';
import { throwIfError } from '../../kafka/client/admin/response-errors.ts';
import { fetchCall } from '../../kafka/client/connection/api-calls.ts';
import { codecsOf } from '../../kafka/client/connection/client-ports.ts';
import { FetchedRecords } from '../../kafka/client/consumer/fetched-records.ts';
import { ByteReader } from '../../kafka/protocol/byte-reader.ts';
import { isKnownVersion, readMessage } from '../../kafka/protocol/codec.ts';
import { consumerOffsetsTopic } from '../../kafka/protocol/internal-topics.ts';
import { batchesOf } from '../../kafka/protocol/records/record-batch.ts';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import {
  offsetCommitKey,
  offsetCommitValue,
} from '../../kafka/protocol/schemas/records/offset-commit.ts';
import type { Commit, KafkaRecord, OffsetRange, RecordOptions } from '../model/checks/kafka.ts';

const partitionMaxBytes = 1_048_576;
/** What a call with `from` reads of a partition. The caller continues with the next page. */
const pageBytes = 8 * partitionMaxBytes;
/** A topic of a performance test would not fit into the memory. */
const wholeBytesMax = 64 * partitionMaxBytes;
const decoder = new TextDecoder();
const readers = { text: asText, long: asLong, hex: asHex };

interface LimitedRange extends OffsetRange {
  readonly bytesMax?: number;
  /** The caller takes the result for all records of the range. */
  readonly isWhole?: boolean;
}

export async function readRecords(
  admin: Admin,
  topic: string,
  ranges: readonly OffsetRange[],
  { last, from, values, isolation }: RecordOptions,
): Promise<readonly KafkaRecord[]> {
  const isWhole = from === undefined;
  const limit = last === undefined && { bytesMax: isWhole ? wholeBytesMax : pageBytes, isWhole };
  const reads = ranges.map(async ({ partition, start, end }) => {
    const first = Math.max(start, end - (last ?? end), from?.[partition] ?? 0);
    const range = { partition, start: first, end, ...limit };
    const records = await readRange(admin, topic, range, isolation === 'read_committed');
    return records.map(({ offset, timestamp, key, value, headers }) => ({
      partition,
      offset,
      timestamp,
      key: asText(key),
      value: readers[values ?? 'text'](value),
      headers: Object.fromEntries(headers.map((header) => [header.key, asText(header.value)])),
    }));
  });
  return (await Promise.all(reads)).flat();
}

export async function readCommits(
  admin: Admin,
  group: string,
  ranges: readonly OffsetRange[],
): Promise<readonly Commit[]> {
  const reads = ranges.map((range) => readRange(admin, consumerOffsetsTopic, range, true));
  return (await Promise.all(reads)).flat().flatMap((record) => commitOf(record, group) ?? []);
}

function commitOf({ key, value, timestamp }: DecodedRecord, group: string): Commit | undefined {
  if (key === null) return undefined;
  const keyReader = new ByteReader(key);
  const version = keyReader.int16();
  if (!isKnownVersion(offsetCommitKey, version)) return undefined;
  const { group: owner, topic, partition } = readMessage(offsetCommitKey, version, keyReader);
  if (owner !== group) return undefined;
  if (value === null) return { topic, partition, timestamp, offset: null, leaderEpoch: -1 };
  const reader = new ByteReader(value);
  const { offset, leaderEpoch } = readMessage(offsetCommitValue, reader.int16(), reader);
  return { topic, partition, timestamp, offset, leaderEpoch };
}

export async function readRange(
  admin: Admin,
  topic: string,
  range: LimitedRange,
  isCommittedOnly: boolean,
): Promise<readonly DecodedRecord[]> {
  const { partition, start, end } = range;
  const codecs = codecsOf(admin.client.ports);
  const chunks: DecodedRecord[][] = [];
  for (
    let fetchOffset = start, readBytes = 0;
    fetchOffset < end && !isAtLimit(topic, range, readBytes);
  ) {
    const response = await fetchFrom(admin, { topic, partition, fetchOffset }, isCommittedOnly);
    const bytes = response?.records ?? new Uint8Array();
    for (const batch of batchesOf(bytes))
      if (batch.isCompressed) await codecs.prepare(batch.compressionType);
    const abortedTransactions = isCommittedOnly ? (response?.abortedTransactions ?? []) : undefined;
    const options = { bytes, fetchOffset, codecs, checksCrcs: false, abortedTransactions };
    const fetched = new FetchedRecords(options);
    while (!fetched.isDone) chunks.push(fetched.take(Number.POSITIVE_INFINITY));
    // An open transaction holds back the rest.
    if (fetched.nextOffset === fetchOffset) break;
    fetchOffset = fetched.nextOffset;
    readBytes += bytes.length;
  }
  return chunks.flat().filter(({ offset }) => offset < end);
}

/** Throws at the limit of a whole range, because a check must not judge only its first part. */
function isAtLimit(topic: string, range: LimitedRange, readBytes: number): boolean {
  const { partition, bytesMax = Number.POSITIVE_INFINITY, isWhole } = range;
  if (readBytes < bytesMax) return false;
  if (!isWhole) return true;
  const size = `${bytesMax / partitionMaxBytes} MiB`;
  throw new Error(`${topic}-${partition} holds more than the ${size} that this check can read.`);
}

async function fetchFrom(
  admin: Admin,
  { topic, partition, fetchOffset }: { topic: string; partition: number; fetchOffset: number },
  isCommittedOnly: boolean,
) {
  const [fetched] = await admin.perLeader('fetch', [{ topic, partition }], async (leader) => {
    const { responses } = await admin.client.sendTo(leader, fetchCall, {
      maxWaitMs: 0,
      minBytes: 0,
      isolationLevel: isCommittedOnly ? 1 : 0,
      topics: [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes }] }],
    });
    const partitions = responses.flatMap((response) => response.partitions);
    for (const { errorCode } of partitions) throwIfError(errorCode);
    return partitions;
  });
  return fetched;
}

function asText(bytes: Uint8Array | null): string | null {
  return bytes && decoder.decode(bytes);
}

function asHex(bytes: Uint8Array | null): string | null {
  return bytes && bytesToHex(bytes);
}

/** Quotes a value that is not a Long, so that the text `3` does not pass as the count 3. */
function asLong(bytes: Uint8Array | null): string | null {
  if (bytes?.length !== 8) return bytes && JSON.stringify(asText(bytes));
  return String(new DataView(bytes.buffer, bytes.byteOffset).getBigInt64(0));
}
