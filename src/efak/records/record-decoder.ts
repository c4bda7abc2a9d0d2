import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import { decodeInternal, isInternal } from './internal-record.ts';
import { SchemaReader, type SchemaText } from './schema-reader.ts';
import type { SchemaRegistry, TimeFormat } from './schema-registry.ts';
import {
  type ByteFormat,
  type ShownBytes,
  showBytes,
  showText,
  wholeTextOf,
} from './shown-bytes.ts';

export type Part = 'key' | 'value';

export interface RecordFormats {
  readonly topic: string;
  readonly keyFormat: ByteFormat;
  readonly valueFormat: ByteFormat;
  readonly times?: TimeFormat;
}

/** The keys and values that name a schema, but could not be decoded. A search or a query has seen only their bytes. */
export interface Undecoded {
  readonly count: number;
  /** The reason for the first one. */
  readonly problem: string;
}

const plainFormats: readonly ByteFormat[] = ['auto', 'json', 'text'];

/** Turns the keys and values of one topic into text, for one request. */
export class RecordDecoder {
  /** True if every text is the UTF-8 in the record's bytes. */
  readonly isPlain: boolean;
  undecoded: Undecoded | undefined;
  readonly #topic: string;
  readonly #isInternal: boolean;
  readonly #formats: Readonly<Record<Part, ByteFormat>>;
  readonly #schemas: SchemaReader | undefined;

  constructor(
    { topic, keyFormat, valueFormat, times }: RecordFormats,
    registry: SchemaRegistry | undefined,
  ) {
    this.#topic = topic;
    this.#isInternal = isInternal(topic);
    this.#formats = { key: keyFormat, value: valueFormat };
    this.#schemas =
      registry === undefined || this.#isInternal
        ? undefined
        : new SchemaReader(registry, topic, times);
    this.isPlain =
      !this.#isInternal &&
      registry === undefined &&
      [keyFormat, valueFormat].every((each) => plainFormats.includes(each));
  }

  /** Loads the schemas that the other methods need for these records. */
  async prepare(records: readonly DecodedRecord[]): Promise<void> {
    await this.#schemas?.prepare(
      records,
      (['value', 'key'] as const).filter((part) => this.#formats[part] === 'auto'),
    );
  }

  /** Returns what the page shows. Long texts are cut. */
  show(record: DecodedRecord, part: Part): ShownBytes | null {
    const bytes = record[part];
    if (bytes === null) return null;
    const read = this.#bySchema(record, part);
    if (read !== undefined && 'text' in read)
      return { ...showText(read.text, bytes.length), schema: { id: read.id, type: read.type } };
    const internal = this.#internal(record, part);
    return internal === undefined
      ? { ...showBytes(bytes, this.#formats[part]), ...read }
      : showText(internal, bytes.length);
  }

  /** Returns the text without a cut. Undefined for null, and for bytes that are not text. */
  wholeText(record: DecodedRecord, part: Part): string | undefined {
    const bytes = record[part];
    if (bytes === null) return undefined;
    return this.translated(record, part) ?? wholeTextOf(bytes, this.#formats[part]);
  }

  /** Returns the text if it is something else than the UTF-8 in the bytes. Counts what it cannot decode. */
  translated(record: DecodedRecord, part: Part): string | undefined {
    const bytes = record[part];
    if (bytes === null) return undefined;
    if (!plainFormats.includes(this.#formats[part])) return wholeTextOf(bytes, this.#formats[part]);
    const read = this.#bySchema(record, part);
    if (read === undefined) return this.#internal(record, part);
    if ('text' in read) return read.text;
    this.undecoded = {
      count: (this.undecoded?.count ?? 0) + 1,
      problem: this.undecoded?.problem ?? read.problem,
    };
    return undefined;
  }

  #bySchema(record: DecodedRecord, part: Part): SchemaText | undefined {
    return this.#formats[part] === 'auto' ? this.#schemas?.read(record[part], part) : undefined;
  }

  #internal(record: DecodedRecord, part: Part): string | undefined {
    if (!this.#isInternal || this.#formats[part] !== 'auto') return undefined;
    return decodeInternal(this.#topic, record)?.[part] ?? undefined;
  }
}
