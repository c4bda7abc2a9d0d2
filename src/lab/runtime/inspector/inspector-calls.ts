import type { TopicIds } from '../../watchers/state-sampler.ts';
import type { EndName, Exchange } from './exchange-matcher.ts';

/** The list of frames, and the timeline. Each gets the event of its name. */
export type Reader = 'frames' | 'arrows';

/** The calls of the page to the inspector's worker, and the worker's events. All data is plain and limited in size. */
export interface InspectorCalls {
  /** Connects the kernel's end of the tap and closes the earlier tap. */
  setSource(a: { port: object }): void;
  /** Names the readers that are not paused. */
  setReaders(a: { readers: readonly Reader[] }): void;
  nameTopics(a: Pick<TopicIds, 'ids'>): void;
  decode(a: { exchange: Exchange }): ExchangeDetail;
  setFilter(a: FrameFilter): void;
  /** Undefined when the exchange is no longer kept. */
  detail(a: { id: number }): ExchangeDetail | undefined;
  clear(a: Record<never, never>): void;
}

/** Sent when something has changed, five times a second at most. */
export interface FrameList {
  readonly event: 'frames';
  /** The newest of those that match, oldest first. */
  readonly rows: readonly ExchangeRow[];
  readonly matching: number;
  readonly kept: number;
  readonly keptBytes: number;
  /**
   * Frames that are missing: dropped because they were too old or too many, or because their request or response is
   * missing.
   */
  readonly notKept: number;
  /** The filters that match at least one frame. */
  readonly apis: readonly string[];
  /** All other APIs, so that a filter can be set before the first request. */
  readonly otherApis: readonly string[];
  readonly processes: readonly string[];
}

export interface FrameFilter {
  /** '' is every API. */
  readonly api: string;
  /** A process as `worker1 Kafka 1043`, or a machine; '' is everything. */
  readonly process: string;
  /** Found in the bytes of request or response, such as a topic's name. */
  readonly text: string;
}

export interface ExchangeRow {
  readonly id: number;
  readonly atMs: number;
  readonly from: EndName;
  readonly to: EndName;
  /** `Fetch`, or '' for bytes of another protocol. */
  readonly api: string;
  readonly version: number;
  readonly correlationId: number;
  readonly requestBytes: number | undefined;
  readonly responseBytes: number | undefined;
  readonly latencyMs: number | undefined;
}

export interface ExchangeDetail {
  readonly row: ExchangeRow;
  readonly clientId: string | undefined;
  readonly parts: readonly FrameDetail[];
}

export interface FrameDetail {
  readonly side: 'request' | 'response' | 'bytes';
  readonly sizeBytes: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The fields in the order of their bytes, each with its depth. Undefined for bytes that are no Kafka frame. */
  readonly fields: readonly FieldRow[];
  readonly fieldsLeftOut: number;
  /** The number of records that were not decoded, because there are too many. */
  readonly recordsLeftOut: number;
  /** Why decoding stopped. */
  readonly error: string | undefined;
  readonly json: string;
}

/** A field and its bytes. A field that is computed from its parent has no bytes. */
export interface FieldRow {
  readonly name: string;
  readonly type: string;
  /** Undefined for structs and arrays. */
  readonly value: string | undefined;
  readonly start: number;
  readonly end: number;
  readonly depth: number;
}

export const listedRowsMax = 60;
export const listedFieldsMax = 600;
