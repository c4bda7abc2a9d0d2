/** Positions of the header fields in a record batch of format v2 (KIP-98; DefaultRecordBatch). */
export const batchLayout = {
  baseOffset: 0,
  batchLength: 8,
  partitionLeaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
  records: 61,
} as const;

/** Size of the header. The records follow it. */
export const batchOverheadBytes = 61;
/** Size of baseOffset and batchLength. The value of batchLength does not include them. */
export const logOverheadBytes = 12;
/** Size of the smallest legacy message (magic 0). Kafka refuses batches with a smaller length. */
export const legacyOverheadBytes = 14;

export const batchAttributes = {
  compressionMask: 0x07,
  logAppendTime: 0x08,
  transactional: 0x10,
  control: 0x20,
  deleteHorizon: 0x40,
} as const;

export const noTimestamp = -1;
export const noProducerId = -1;
export const noProducerEpoch = -1;
export const noSequence = -1;
export const noLeaderEpoch = -1;

/** Reads an int64 as a number. Values beyond the safe integers lose precision. `RecordBatch.verify` refuses them. */
export function readInt64(view: DataView, position: number): number {
  return view.getInt32(position) * 4_294_967_296 + view.getUint32(position + 4);
}

export function writeInt64(view: DataView, position: number, value: number): void {
  view.setInt32(position, Math.floor(value / 4_294_967_296));
  view.setUint32(position + 4, value >>> 0);
}
