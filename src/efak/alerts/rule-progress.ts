import { type AlertRule, type AlertState, isWrong, messageOf } from './alert-rule.ts';

export interface AlertChange {
  readonly rule: AlertRule;
  readonly state: AlertState;
  readonly value: number;
  readonly message: string;
}

/**
 * Evaluates one rule, value by value. `AlertWatch` gives it the live values, and a dry run gives it
 * the stored ones.
 */
export class RuleProgress {
  /** When the value crossed the threshold. Undefined while the value is fine. */
  #wrongSinceMs: number | undefined;
  #isFiring: boolean;

  /** `isFiring`: whether an alert is open from before a restart. */
  constructor(isFiring = false) {
    this.#isFiring = isFiring;
  }

  get isFiring(): boolean {
    return this.#isFiring;
  }

  /** Returns when the rule fires if its value stays as it is. Undefined if it does not. */
  dueMs({ forSeconds }: AlertRule): number | undefined {
    if (this.#isFiring || this.#wrongSinceMs === undefined) return undefined;
    return this.#wrongSinceMs + forSeconds * 1_000;
  }

  /** Returns a change if there is one. An unknown value neither starts nor ends an alert. */
  take(rule: AlertRule, value: number | undefined, nowMs: number): AlertChange | undefined {
    if (value === undefined) return undefined;
    if (!isWrong(rule, value)) {
      this.#wrongSinceMs = undefined;
      return this.#isFiring ? this.#change(rule, 'NORMAL', value) : undefined;
    }
    this.#wrongSinceMs ??= nowMs;
    const dueMs = this.dueMs(rule);
    return dueMs !== undefined && dueMs <= nowMs ? this.#change(rule, 'PROBLEM', value) : undefined;
  }

  #change(rule: AlertRule, state: AlertState, value: number): AlertChange {
    this.#isFiring = state === 'PROBLEM';
    return { rule, state, value, message: messageOf(rule, state, value) };
  }
}
