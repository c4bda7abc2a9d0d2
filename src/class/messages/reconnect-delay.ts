/** A restart of the server or the move of a class ends within these attempts. */
const quickAttempts = 25;

/**
 * Returns how long a browser waits before it reconnects. `chance` is a random number from 0 to 1, so that a whole class
 * does not reconnect at the same moment.
 */
export function reconnectDelayMs(failuresInARow: number, chance: number): number {
  return (failuresInARow < quickAttempts ? 400 : 3_000) * (0.5 + chance);
}

/** The reason with which the server closes a learner's oldest connection. That tab must not reconnect by itself. */
export const tooManyTabs = 'too many tabs';
