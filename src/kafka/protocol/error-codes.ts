import { errorTable } from './schemas/error-table.ts';

/** Kafka's name of a protocol error. */
export type ErrorCode = keyof typeof errorTable;

/** Returns the numeric code of an error. */
export function errorCodeOf(name: ErrorCode): number {
  return errorTable[name][0];
}

/** Returns the name of an error code; UNKNOWN_SERVER_ERROR for unknown codes, as in Kafka. */
export function errorNameOf(code: number): ErrorCode {
  return namesByCode.get(code) ?? 'UNKNOWN_SERVER_ERROR';
}

/** Returns Kafka's message for an error. It is used when the response has no message. */
export function defaultErrorMessage(name: ErrorCode): string {
  return errorTable[name][2];
}

/** Returns whether a retry of the same request may succeed. */
export function isRetriable(name: ErrorCode): boolean {
  return errorTable[name][1];
}

/** All error names, sorted by code. */
export const errorNames = Object.keys(errorTable) as readonly ErrorCode[];

const namesByCode: ReadonlyMap<number, ErrorCode> = new Map(
  errorNames.map((name) => [errorCodeOf(name), name]),
);
