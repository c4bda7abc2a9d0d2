import { decodeGroupRecord } from '../../kafka/coordinator/group/group-record.ts';
import { decodeTransactionRecord } from '../../kafka/coordinator/transaction/transaction-record.ts';
import { DecodeError } from '../../kafka/protocol/errors.ts';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import { shownBase64 } from './shown-bytes.ts';

interface InternalRecord {
  readonly key: object;
  /** Null for a tombstone. */
  readonly value: unknown;
}

type StoredRecord = Parameters<typeof decodeGroupRecord>[0];

const decoders: Readonly<Record<string, (record: StoredRecord) => InternalRecord | undefined>> = {
  __consumer_offsets(record) {
    const decoded = decodeGroupRecord(record);
    if (decoded === undefined) return undefined;
    const { value, ...key } = decoded;
    return { key, value };
  },
  __transaction_state(record) {
    const decoded = decodeTransactionRecord(record);
    if (decoded === undefined) return undefined;
    const { transactionalId, transaction } = decoded;
    if (transaction === null) return { key: { transactionalId }, value: null };
    const { producerId, producerEpoch, state, timeoutMs, startedAtMs, updatedAtMs } = transaction;
    const partitions = [...transaction.partitions.keys()];
    const times = { timeoutMs, startedAtMs, updatedAtMs };
    return {
      key: { transactionalId },
      value: { producerId, producerEpoch, state, partitions, ...times },
    };
  },
};

export function isInternal(topic: string): boolean {
  return Object.hasOwn(decoders, topic);
}

/**
 * Decodes a record of one of Kafka's internal topics as JSON. Returns undefined for other topics,
 * and for records of an unknown type.
 */
export function decodeInternal(
  topic: string,
  { key, value }: DecodedRecord,
): { readonly key: string; readonly value: string | null } | undefined {
  const decode = isInternal(topic) ? decoders[topic] : undefined;
  if (decode === undefined || key === null) return undefined;
  try {
    const decoded = decode({ key, value });
    if (decoded === undefined) return undefined;
    return {
      key: jsonOf(decoded.key),
      value: value === null ? null : jsonOf(decoded.value),
    };
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/** Bytes are Base64, as in the JSON of Kafka's tools. */
function jsonOf(decoded: unknown): string {
  return JSON.stringify(decoded, function (this: Readonly<Record<string, unknown>>, name, value) {
    // On Node, bytes may be a Buffer, and `value` is then what its `toJSON` returned.
    const original = this[name];
    if (original instanceof Uint8Array) return shownBase64(original);
    if (original instanceof Map) return Object.fromEntries(original);
    return original instanceof Set ? [...original] : (value as unknown);
  });
}
