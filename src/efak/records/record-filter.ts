import type { RecordBatch } from '../../kafka/protocol/records/record-batch.ts';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import type { SearchFor, TextSearch } from './byte-search.ts';
import type { MessageQuery } from './message.ts';
import type { Part, RecordDecoder } from './record-decoder.ts';

const decoder = new TextDecoder();

/** Decides which records a query wants. It searches what the page shows, such as a number, or else the bytes. */
export class RecordFilter {
  readonly #query: MessageQuery;
  readonly #decoder: RecordDecoder;
  readonly #text: TextSearch;
  /** What every batch with a match contains. The `=` between a header's name and value is not stored. */
  readonly #inBatch: TextSearch;
  /** Set if a JSON library may have written the text with escapes, as Python's does for Chinese. */
  readonly #escape: TextSearch | undefined;

  constructor(query: MessageQuery, recordDecoder: RecordDecoder, searchFor: SearchFor) {
    this.#query = query;
    this.#decoder = recordDecoder;
    this.#text = searchFor(query.search);
    const [longest = ''] = query.search.split('=').toSorted((a, b) => b.length - a.length);
    this.#inBatch = searchFor(longest);
    this.#escape = /[^ -~]|[<>&='+"/\\]/.test(query.search) ? searchFor('\\') : undefined;
  }

  /** False if no record of the batch can match. This saves decoding them. */
  mayMatch(batch: RecordBatch): boolean {
    if (batch.isCompressed || !this.#decoder.isPlain) return true;
    return this.#inBatch.isIn(batch.bytes) || (this.#escape?.isIn(batch.bytes) ?? false);
  }

  matches(record: DecodedRecord): boolean {
    const { sinceMs = -Infinity, search, place } = this.#query;
    if (record.timestamp < sinceMs) return false;
    if (search === '') return true;
    if (place === 'key-is') return this.#decoder.wholeText(record, 'key') === search;
    if (place === 'headers') return this.#isInHeaders(record);
    if (place !== 'all') return this.#isIn(record, place);
    return this.#isIn(record, 'value') || this.#isIn(record, 'key') || this.#isInHeaders(record);
  }

  #isIn(record: DecodedRecord, part: Part): boolean {
    const bytes = record[part];
    if (bytes === null) return false;
    // The bytes of a number or of Avro may contain the text by chance.
    const shown = this.#decoder.translated(record, part);
    if (shown !== undefined) return shown.includes(this.#query.search) || this.#isEscapedIn(shown);
    if (this.#text.isIn(bytes)) return true;
    return this.#escape?.isIn(bytes) === true && this.#isEscapedIn(decoder.decode(bytes));
  }

  #isEscapedIn(json: string): boolean {
    return this.#escape !== undefined && unescaped(json).includes(this.#query.search);
  }

  #isInHeaders({ headers }: DecodedRecord): boolean {
    return headers.some(({ key, value }) =>
      `${key}=${value === null ? '' : decoder.decode(value)}`.includes(this.#query.search),
    );
  }
}

function unescaped(json: string): string {
  return json.replaceAll(/\\(?:["/\\bfnrt]|u[\da-fA-F]{4})/g, (each) => JSON.parse(`"${each}"`));
}
