/** What a share consumer can say about a record (KIP-932). A gap is an offset without a record. */
export const acknowledgeTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;

/** The epochs that open and close a share session. */
export const shareSessionEpochs = { open: 0, close: -1 } as const;

/** The values of `share.acquire.mode` (KIP-1206). The index is the code on the wire. */
export const acquireModes = ['batch_optimized', 'record_limit'] as const;

/** Both offsets are included. */
export interface OffsetRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

export interface AcquiredRecords extends OffsetRange {
  readonly deliveryCount: number;
}

export interface AcknowledgementBatch extends OffsetRange {
  /** One type for all offsets, or one for each. */
  readonly acknowledgeTypes: readonly number[];
}

export function sizeOfRange({ firstOffset, lastOffset }: OffsetRange): number {
  return lastOffset - firstOffset + 1;
}
