import type { ClusterSnapshot } from '../collect/cluster-snapshot.ts';
import {
  type AlertRule,
  type Measured,
  type ShownRule,
  targetOf,
  whyUnknown,
} from './alert-rule.ts';

/** Whether the target is a list with commas, or has `*` for any text. Each match has its own alert. */
export function isPattern({ kind, target }: Measured): boolean {
  return targetOf(kind) !== undefined && /[*,，]/.test(target);
}

/** A group's own name may contain a comma, so the whole pattern counts too. */
export function matchesTarget(pattern: string, name: string): boolean {
  return pattern === name || pattern.split(/[,，]/).some((each) => matchesGlob(each.trim(), name));
}

function matchesGlob(glob: string, name: string): boolean {
  const [first = '', ...middle] = glob.split('*');
  const last = middle.pop();
  if (last === undefined || !name.startsWith(first)) return glob === name;
  let from = first.length;
  for (const part of middle) {
    const at = name.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return name.slice(from).endsWith(last);
}

/** Returns each target of a rule, with the part of the snapshot that concerns it. */
export function targetsIn(
  rule: Measured,
  snapshot: ClusterSnapshot,
): ReadonlyMap<string, ClusterSnapshot> {
  if (!isPattern(rule)) return new Map([[rule.target, snapshot]]);
  if (targetOf(rule.kind) === 'topic') {
    const topics = snapshot.topics.filter(({ name }) => matchesTarget(rule.target, name));
    return new Map(topics.map((each) => [each.name, { ...snapshot, topics: [each], groups: [] }]));
  }
  const groups = snapshot.groups.filter(
    ({ groupId, diagnosis }) =>
      diagnosis.status !== 'abandoned' && matchesTarget(rule.target, groupId),
  );
  return new Map(groups.map((each) => [each.groupId, { ...snapshot, topics: [], groups: [each] }]));
}

/** Returns why none of the rule's targets can be checked. Undefined if one can. */
export function whyAllUnknown(
  rule: AlertRule,
  snapshot: ClusterSnapshot | undefined,
): ShownRule['unknown'] {
  const reasons = Array.from(snapshot ? targetsIn(rule, snapshot) : [], ([target, part]) =>
    whyUnknown({ ...rule, target }, part),
  );
  return reasons.includes(undefined) ? undefined : (reasons[0] ?? whyUnknown(rule, snapshot));
}
