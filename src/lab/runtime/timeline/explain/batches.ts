import {
  batchLayout,
  batchOverheadBytes,
  logOverheadBytes,
  readInt64,
} from '../../../../kafka/protocol/records/batch-layout.ts';

/** Returns the offsets of the batches, from their headers alone, because a large frame is cut. */
export function offsetsOf(records: Uint8Array | null): { first: number; next: number } | undefined {
  if (records === null || records.length < batchOverheadBytes) return undefined;
  const view = new DataView(records.buffer, records.byteOffset, records.length);
  let [at, next] = [0, 0];
  while (at + batchOverheadBytes <= records.length) {
    next = readInt64(view, at) + view.getInt32(at + batchLayout.lastOffsetDelta) + 1;
    at += logOverheadBytes + view.getUint32(at + batchLayout.batchLength);
  }
  return { first: readInt64(view, 0), next };
}
