/** Damaged record data. Kafka's error is CORRUPT_MESSAGE. */
export class CorruptRecordError extends Error {
  override readonly name = 'CorruptRecordError';
}

/** Record data in a format from before Kafka 0.11 (magic 0 and 1). Kafka's error is UNSUPPORTED_FOR_MESSAGE_FORMAT. */
export class UnsupportedMessageFormatError extends Error {
  override readonly name = 'UnsupportedMessageFormatError';
  readonly magic: number;
  constructor(magic: number) {
    super(`record batches of message format v${magic} are not supported, only v2 (Kafka 0.11 on)`);
    this.magic = magic;
  }
}

/** The codec is unknown or not available on this host. Kafka's error is UNSUPPORTED_COMPRESSION_TYPE. */
export class UnsupportedCompressionTypeError extends Error {
  override readonly name = 'UnsupportedCompressionTypeError';
}
