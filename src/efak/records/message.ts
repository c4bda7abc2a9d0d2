import type { TopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import type { Undecoded } from './record-decoder.ts';
import type { Span, Unread } from './record-scan.ts';
import type { ByteFormat, ShownBytes } from './shown-bytes.ts';

/** Where a search looks. `key-is` wants the whole key to be the text. */
export const searchPlaces = ['all', 'value', 'key', 'key-is', 'headers'] as const;
export type SearchPlace = (typeof searchPlaces)[number];

export interface MessageQuery {
  readonly topic: string;
  /** Undefined means all partitions. */
  readonly partition: number | undefined;
  /** `latest` means the last records. A number is an offset. */
  readonly from: 'latest' | 'earliest' | number;
  /** Leaves out older records. In ms since 1970. */
  readonly sinceMs: number | undefined;
  /** The offsets that an earlier page has left. They replace the start that `from` names. */
  readonly resume: readonly Span[] | undefined;
  /** Finds records that contain this text. '' matches every record. */
  readonly search: string;
  readonly place: SearchPlace;
  readonly hidesAborted: boolean;
  readonly limit: number;
  /** About how many records one request reads. */
  readonly scanMax: number;
  readonly keyFormat: ByteFormat;
  readonly valueFormat: ByteFormat;
}

export interface Message extends TopicPartition {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: ShownBytes | null;
  readonly value: ShownBytes | null;
  readonly headers: readonly (readonly [string, ShownBytes | null])[];
  /** `undecided`: it follows the start of an open transaction. */
  readonly transaction?: 'aborted' | 'undecided';
  /** Only for a record that was written in a transaction. */
  readonly producerId?: number;
}

export interface MessagePage {
  readonly messages: readonly Message[];
  /** The number of records that were searched. */
  readonly scanned: number;
  /** How many of them match. `messages` has at most `limit` of these. */
  readonly matched: number;
  readonly undecoded: Undecoded | undefined;
  /** True if `unread` is not empty, or something is `undecoded`. */
  readonly isPartial: boolean;
  readonly unread: readonly Unread[];
  /** The number of offsets that this page covers, and of those that follow it. */
  readonly offsetsDone: number;
  readonly offsetsLeft: number;
  /** The value of `resume` for the next page. Undefined at the end, or if too many partitions are left. */
  readonly next?: string;
}
