import { DecodeError } from '../../../kafka/protocol/errors.ts';
import type { FieldSpan } from '../../../kafka/protocol/field-spans.ts';
import {
  CorruptRecordError,
  UnsupportedCompressionTypeError,
  UnsupportedMessageFormatError,
} from '../../../kafka/protocol/records/record-errors.ts';

/** A span with an optional text. When start and end are equal, the value is not part of the frame's bytes. */
export interface ShownSpan extends FieldSpan {
  readonly text?: string | undefined;
  readonly children: readonly ShownSpan[];
}

type Place = readonly [start: number, end: number];

export function structSpan(
  name: string,
  type: string,
  [start, end]: Place,
  children: readonly ShownSpan[] = [],
): ShownSpan {
  return { name, type, value: undefined, start, end, children };
}

/** Bytes that are not decoded. */
export function bytesSpan(name: string, bytes: Uint8Array, [start, end]: Place): ShownSpan {
  return { name, type: 'bytes', value: bytes.subarray(start, end), start, end, children: [] };
}

/** A value computed from other bytes, such as a flag or a compressed record. It has the position of those bytes. */
export function derivedSpan(span: ShownSpan, at: number): ShownSpan {
  const children = span.children.map((child) => derivedSpan(child, at));
  return { ...span, start: at, end: at, children };
}

/** Returns the result, or a text that says why there is none. */
export function attempt<T>(
  decode: () => T,
):
  | { readonly value: T; readonly error: undefined }
  | { readonly value: undefined; readonly error: string } {
  try {
    return { value: decode(), error: undefined };
  } catch (error) {
    const isOfTheBytes =
      error instanceof DecodeError ||
      error instanceof CorruptRecordError ||
      error instanceof UnsupportedMessageFormatError ||
      error instanceof UnsupportedCompressionTypeError;
    if (!isOfTheBytes) throw error;
    return { value: undefined, error: error.message };
  }
}
