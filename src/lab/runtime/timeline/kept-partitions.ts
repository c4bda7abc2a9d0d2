import type { GroupReport } from '../../watchers/reports.ts';
import type { Arrow, GroupFact } from './arrow.ts';

/**
 * Returns the owners that DescribeGroups leaves out during a cooperative rebalance. A JoinGroup
 * proves what its member owns, from the assignment before it to the one after it.
 */
export function keptAt(arrows: readonly Arrow[], atMs: number): readonly GroupFact[] {
  const last = new Map<string, GroupFact>();
  const next = new Map<string, GroupFact>();
  for (const arrow of arrows) {
    for (const fact of arrow.facts ?? []) {
      if (fact.kind !== 'group') continue;
      const key = `${fact.group} ${fact.memberId}`;
      if (arrow.atMs <= atMs) {
        forgetReassigned(last, fact);
        last.set(key, fact);
      } else if (!next.has(key)) next.set(key, fact);
    }
  }
  return [...last.values(), ...next.values()].filter(({ kept }) => kept !== undefined);
}

/** A member that left during a rebalance gets no next assignment. Its claim ends when another member gets its partitions. */
function forgetReassigned(last: Map<string, GroupFact>, { group, assigned }: GroupFact): void {
  if (assigned === undefined) return;
  for (const [key, fact] of last) {
    const isTaken = fact.kept?.partitions.some((each) => assigned.partitions.includes(each));
    if (fact.group === group && isTaken) last.delete(key);
  }
}

export function withKept(report: GroupReport, { kept }: GroupFact): GroupReport {
  if (kept === undefined || report.state === 'Empty') return report;
  const partitions = report.partitions.map((each) =>
    each.member === undefined && kept.partitions.includes(`${each.topic}-${each.partition}`)
      ? { ...each, member: kept.member }
      : each,
  );
  return { ...report, partitions };
}
