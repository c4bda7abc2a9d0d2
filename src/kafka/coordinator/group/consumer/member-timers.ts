import type { Disposable } from '../../../../base/disposable.ts';
import type { Scheduler } from '../../../../base/scheduler.ts';

/** Why a member that stays silent leaves its group. */
export type MemberTimer =
  /** It sends no heartbeat. */
  | 'session'
  /** It does not give up partitions. */
  | 'rebalance'
  /** With the classic protocol: it does not send JoinGroup, or SyncGroup after it. */
  | 'join'
  | 'sync';

/** The timers of the members of consumer groups. */
export class MemberTimers {
  readonly #scheduler: Scheduler;
  readonly #timers = new Map<string, Map<MemberTimer, Disposable>>();

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  has(member: MemberKey, timer: MemberTimer): boolean {
    return this.#timers.get(keyOf(member))?.has(timer) === true;
  }

  /** (Re)starts a timer. */
  start(member: MemberKey, timer: MemberTimer, delayMs: number, onTimeout: () => void): void {
    this.cancel(member, timer);
    const key = keyOf(member);
    const timers = this.#timers.get(key) ?? new Map<MemberTimer, Disposable>();
    this.#timers.set(key, timers);
    const started = this.#scheduler.after(delayMs, () => {
      this.cancel(member, timer);
      onTimeout();
    });
    timers.set(timer, started);
  }

  cancel(member: MemberKey, timer: MemberTimer): void {
    const key = keyOf(member);
    const timers = this.#timers.get(key);
    timers?.get(timer)?.dispose();
    timers?.delete(timer);
    if (timers?.size === 0) this.#timers.delete(key);
  }

  cancelAll(member: MemberKey): void {
    const key = keyOf(member);
    for (const timer of this.#timers.get(key)?.values() ?? []) timer.dispose();
    this.#timers.delete(key);
  }

  dispose(): void {
    for (const timers of this.#timers.values())
      for (const timer of timers.values()) timer.dispose();
    this.#timers.clear();
  }
}

export interface MemberKey {
  readonly groupId: string;
  readonly memberId: string;
}

function keyOf({ groupId, memberId }: MemberKey): string {
  return JSON.stringify([groupId, memberId]);
}
