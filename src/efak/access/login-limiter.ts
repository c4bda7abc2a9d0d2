import type { Clock } from '../../base/clock.ts';

interface Failures {
  count: number;
  lastAtMs: number;
}

const freeAttempts = 5;
const firstWaitMs = 1_000;
/**
 * The longest wait, in milliseconds. With a longer one, an attacker could lock out users by failing
 * with their names.
 */
const waitMaxMs = 60_000;
const forgottenAfterMs = 3_600_000;
const namesMax = 10_000;
/**
 * The number of password checks at the same time. Each one costs CPU time, so further ones are
 * refused.
 */
const checksMax = 4;

/**
 * Slows down password guessing. After 5 failures each further failure doubles the wait, counted by
 * user name and by address.
 */
export class LoginLimiter {
  readonly #clock: Clock;
  readonly #failures = new Map<string, Failures>();
  #checks = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the milliseconds until the next attempt is allowed, or 0. */
  waitMs(keys: readonly string[]): number {
    if (checksMax <= this.#checks) return firstWaitMs;
    return Math.max(0, ...keys.map((key) => this.#waitOf(key)));
  }

  /** Runs a password check. `check` resolves with undefined if the password is wrong. */
  async attempt<T>(
    keys: readonly string[],
    check: () => Promise<T | undefined>,
  ): Promise<T | undefined> {
    this.#checks += 1;
    // Count a failure before the check ends, so that parallel attempts cannot bypass the limit.
    for (const key of keys) this.#count(key);
    try {
      const result = await check();
      if (result !== undefined) for (const key of keys) this.#failures.delete(key);
      return result;
    } finally {
      this.#checks -= 1;
    }
  }

  #waitOf(key: string): number {
    const failures = this.#failures.get(key);
    if (failures === undefined || failures.count < freeAttempts) return 0;
    const waitMs = Math.min(waitMaxMs, firstWaitMs * 2 ** (failures.count - freeAttempts));
    return Math.max(0, failures.lastAtMs + waitMs - this.#clock.monotonicMs());
  }

  #count(key: string): void {
    const nowMs = this.#clock.monotonicMs();
    const before = this.#failures.get(key);
    const isFresh = before !== undefined && nowMs - before.lastAtMs < forgottenAfterMs;
    this.#failures.delete(key);
    const [oldest] = this.#failures.keys();
    if (namesMax <= this.#failures.size && oldest !== undefined) this.#failures.delete(oldest);
    this.#failures.set(key, { count: isFresh ? before.count + 1 : 1, lastAtMs: nowMs });
  }
}
