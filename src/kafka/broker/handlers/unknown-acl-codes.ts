import type { Outcome } from '../network/request-context.ts';

/**
 * Closes the connection if an ACL or a filter has the code UNKNOWN (0) for a type, an operation or a permission.
 * Kafka does not parse such a request, so none of its entries takes effect.
 */
export function closeOnUnknownCodes(entries: readonly object[]): Outcome<never> | undefined {
  const hasUnknown = entries.some((entry) => Object.values(entry).includes(0));
  return hasUnknown ? { kind: 'close', reason: 'An ACL contains UNKNOWN elements' } : undefined;
}
