import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import { stampOf } from '../programs/ke-home.ts';
import type { Row, Value } from './expression.ts';

const decoder = new TextDecoder();

/** A record as a row. Decodes only the columns that a query uses. */
export class RecordRow implements Row {
  readonly partition: number;
  readonly sizeBytes: number;
  readonly #record: DecodedRecord;
  #msg: string | null | undefined;

  constructor(partition: number, record: DecodedRecord) {
    this.partition = partition;
    this.#record = record;
    this.sizeBytes = (record.key?.length ?? 0) + (record.value?.length ?? 0);
  }

  get offset(): number {
    return this.#record.offset;
  }

  get msg(): string | null {
    this.#msg ??= textOf(this.#record.value);
    return this.#msg;
  }

  /** Milliseconds since 1970. */
  get timespan(): Value {
    return this.#record.timestamp < 0 ? null : this.#record.timestamp;
  }

  /** Local time, such as `2024-05-17 09:30:00`. */
  get date(): Value {
    return this.#record.timestamp < 0 ? null : stampOf(this.#record.timestamp);
  }

  get key(): string | null {
    return textOf(this.#record.key);
  }

  /** A JSON array of names and values, because a name may occur more than once. */
  get headers(): string {
    return JSON.stringify(this.#record.headers.map(({ key, value }) => [key, textOf(value)]));
  }
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : decoder.decode(bytes);
}
