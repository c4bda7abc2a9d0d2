export const givenWarnings = new Set<string>();

/** Gives a warning of Node, once in a process. Serdes and the test driver have no logger. */
export function warnOnce(message: string): void {
  if (givenWarnings.has(message)) return;
  givenWarnings.add(message);
  Object(globalThis).process?.emitWarning?.(message);
}
