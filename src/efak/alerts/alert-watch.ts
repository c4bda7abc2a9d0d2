import type { ClusterSnapshot } from '../collect/cluster-snapshot.ts';
import { parseMessage, targetOf, valueFor, type WatchedRule } from './alert-rule.ts';
import type { AlertEvent } from './alert-store.ts';
import { type AlertChange, RuleProgress } from './rule-progress.ts';
import { isPattern, matchesTarget, targetsIn } from './rule-targets.ts';

/**
 * Compares each snapshot with the rules. Reports a problem once when it has lasted long enough, and
 * once when it is over.
 */
export class AlertWatch {
  rules: readonly WatchedRule[] = [];
  /** By rule id and target. */
  readonly #progress = new Map<number, Map<string, RuleProgress>>();

  /** Returns the targets for which the rule has an open alert. */
  firingTargets(rule: WatchedRule): readonly string[] {
    return [...this.#progressOf(rule)].flatMap(([target, { isFiring }]) =>
      isFiring ? [target] : [],
    );
  }

  /** Reopens the alerts of rules with patterns after a restart. Takes their history, oldest first. */
  restore(events: readonly AlertEvent[]): void {
    for (const { ruleId, state, message } of events) {
      const rule = this.rules.find(({ id }) => id === ruleId);
      const { kind, cluster, target = '' } = parseMessage(message) ?? {};
      if (rule === undefined || rule.kind !== kind || rule.cluster !== cluster) continue;
      if (matchesTarget(rule.target, target))
        this.#progressOf(rule).set(target, new RuleProgress(state === 'PROBLEM'));
    }
  }

  forget(ruleId: number): void {
    this.#progress.delete(ruleId);
  }

  /** `nowMs` is from a monotonic clock. */
  take(snapshot: ClusterSnapshot, nowMs: number): readonly AlertChange[] {
    const own = this.rules.filter(({ cluster }) => cluster === snapshot.alias);
    return own.flatMap((rule) => this.#check(rule, snapshot, nowMs));
  }

  #check(rule: WatchedRule, snapshot: ClusterSnapshot, nowMs: number): readonly AlertChange[] {
    const known = this.#progressOf(rule);
    const targets = targetsIn(rule, snapshot);
    for (const target of targets.keys())
      if (!known.has(target)) known.set(target, new RuleProgress());
    const mayLackGroups = targetOf(rule.kind) === 'group' && snapshot.mayLackGroups;
    return [...known].flatMap(([target, progress]) => {
      const single = { ...rule, target };
      const part = targets.get(target);
      if (part !== undefined) return progress.take(single, valueFor(single, part), nowMs) ?? [];
      if (snapshot.state !== 'answering' || mayLackGroups) return [];
      // The group or topic was deleted, which ends its alert.
      known.delete(target);
      return progress.take(single, 0, nowMs) ?? [];
    });
  }

  #progressOf(rule: WatchedRule): Map<string, RuleProgress> {
    const known =
      this.#progress.get(rule.id) ??
      new Map(isPattern(rule) ? [] : [[rule.target, new RuleProgress(rule.isFiring)]]);
    this.#progress.set(rule.id, known);
    return known;
  }
}
