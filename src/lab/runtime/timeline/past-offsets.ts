import type { GroupPartition, GroupReport, ReplicasReport } from '../../watchers/reports.ts';
import type { GroupFact, PartitionFact } from './arrow.ts';

export function withPartitionFact(report: ReplicasReport, fact: PartitionFact): ReplicasReport {
  const { log } = fact;
  const partitions = report.partitions.map((each) => {
    if (each.partition !== fact.partition) return each;
    const isr = fact.isr ?? each.isr;
    const replicas = each.replicas.map((replica) =>
      log !== undefined && replica.machine === log.machine
        ? { ...replica, logEndOffset: Math.max(replica.logEndOffset ?? 0, log.endOffset) }
        : replica,
    );
    // With a smaller ISR, `min.insync.replicas` may hold the high watermark back.
    const onAll =
      isr.length === replicas.length
        ? Math.min(...replicas.map((replica) => replica.logEndOffset ?? 0))
        : undefined;
    return {
      ...each,
      leader: fact.leader ?? each.leader,
      isr,
      replicas,
      highWatermark: larger(each.highWatermark, fact.highWatermark ?? onAll),
    };
  });
  return { ...report, partitions };
}

export const newGroup: GroupReport = {
  state: 'Empty',
  memberCount: 0,
  idle: [],
  lag: 0,
  partitions: [],
  partitionCount: 0,
};

export function withGroupFact(report: GroupReport, fact: GroupFact): GroupReport {
  const { state = report.state, memberCount = report.memberCount, assigned, committed } = fact;
  // As in DescribeGroups, a group has no assignment while it rebalances.
  const isRebalancing = state.endsWith('Rebalance');
  const partitions = withAll(report, assigned?.partitions ?? []).map((each) => {
    const owner = isRebalancing ? undefined : each.member;
    const member = assigned?.partitions.includes(nameOf(each)) ? assigned.member : owner;
    return { ...each, member, committed: committed?.[nameOf(each)] ?? each.committed };
  });
  const others = isRebalancing ? [] : report.idle.filter((each) => each !== assigned?.member);
  const idle = assigned?.partitions.length === 0 ? [...others, assigned.member] : others;
  return withPartitions({ ...report, state, memberCount, idle }, partitions);
}

/** Moves the end of a partition that the group reads. */
export function withEndOffset(report: GroupReport, fact: PartitionFact): GroupReport {
  const partitions = report.partitions.map((each) =>
    nameOf(each) === nameOf(fact)
      ? { ...each, endOffset: larger(each.endOffset, fact.highWatermark) }
      : each,
  );
  return withPartitions(report, partitions);
}

/** Adds partitions that the group gets for the first time. */
function withAll(
  { partitions, partitionCount }: GroupReport,
  names: readonly string[],
): readonly GroupPartition[] {
  if (partitions.length < partitionCount) return partitions;
  const known = new Set(partitions.map(nameOf));
  const added = names
    .filter((name) => !known.has(name))
    .map((name) => {
      const at = name.lastIndexOf('-');
      const unknown = { committed: undefined, endOffset: undefined, member: undefined };
      return { topic: name.slice(0, at), partition: Number(name.slice(at + 1)), ...unknown };
    });
  return [...partitions, ...added].sort(
    (a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition,
  );
}

function withPartitions(report: GroupReport, partitions: readonly GroupPartition[]): GroupReport {
  const lag = report.lag - lagOf(report.partitions) + lagOf(partitions);
  return {
    ...report,
    partitions,
    lag,
    partitionCount: Math.max(report.partitionCount, partitions.length),
  };
}

function lagOf(partitions: readonly GroupPartition[]): number {
  return partitions.reduce(
    (sum, { endOffset = 0, committed = endOffset }) => sum + Math.max(0, endOffset - committed),
    0,
  );
}

function nameOf({ topic, partition }: { topic: string; partition: number }): string {
  return `${topic}-${partition}`;
}

function larger(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? (a ?? b) : Math.max(a, b);
}
