/** The position of an error in the bytes of a message. */
export interface ByteRange {
  /** First byte, counted from the start of the decoded bytes. */
  readonly start: number;
  /** End position (exclusive). */
  readonly end: number;
}

/** The bytes are not a valid message. The error names the field and its position. */
export class DecodeError extends Error implements ByteRange {
  override readonly name = 'DecodeError';
  readonly reason: string;
  readonly start: number;
  readonly end: number;
  #path = '';

  constructor(reason: string, range: ByteRange) {
    super(`${reason} (bytes ${range.start} to ${range.end})`);
    this.reason = reason;
    this.start = range.start;
    this.end = range.end;
  }

  /** Path of the field, such as `topics[0].name`; empty if no field was started. */
  get path(): string {
    return this.#path;
  }

  /**
   * Adds a field to the front of the path. It is called only after an error, so decoding valid messages has no extra
   * cost.
   */
  prependPath(segment: string): this {
    this.#path = joinPath(segment, this.#path);
    this.message = `${this.#path}: ${this.reason} (bytes ${this.start} to ${this.end})`;
    return this;
  }
}

/**
 * The version cannot represent the message. Either it lacks a field whose value must not be lost (Kafka's
 * UnsupportedVersionException), or a value does not fit its type.
 */
export class EncodeError extends Error {
  override readonly name = 'EncodeError';
  readonly reason: string;
  #path = '';

  constructor(reason: string) {
    super(reason);
    this.reason = reason;
  }

  get path(): string {
    return this.#path;
  }

  prependPath(segment: string): this {
    this.#path = joinPath(segment, this.#path);
    this.message = `${this.#path}: ${this.reason}`;
    return this;
  }
}

function joinPath(head: string, tail: string): string {
  return tail === '' || tail.startsWith('[') ? head + tail : `${head}.${tail}`;
}

/** Adds a field's name to the path of an error and throws it again. */
export function rethrowAt(error: unknown, segment: string): never {
  if (error instanceof DecodeError || error instanceof EncodeError) error.prependPath(segment);
  throw error;
}
