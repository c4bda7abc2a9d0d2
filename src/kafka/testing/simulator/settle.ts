/**
 * Resolves when all promises have settled that can settle without an event. Node runs `nextTick`
 * callbacks when its queue of microtasks is empty. This is faster than `setImmediate`, and enough
 * if there is no real I/O.
 */
export function noMicrotaskIsLeft(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}
