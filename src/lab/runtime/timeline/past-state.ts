import type { GroupReport, ReplicasReport } from '../../watchers/reports.ts';
import type { Fact, GroupFact, TransactionFact } from './arrow.ts';
import { keptAt, withKept } from './kept-partitions.ts';
import { newGroup, withEndOffset, withGroupFact, withPartitionFact } from './past-offsets.ts';
import { type QuorumState, withoutLeader, withVoterFact } from './past-quorum.ts';
import type { Recording } from './recording.ts';
import { unfoldedSubjects } from './steps.ts';

/** A topic, a group, the quorum or a transaction at one moment. */
export type PastState = { readonly name: string; readonly isStale: boolean } & (
  | { readonly kind: 'replicas'; readonly report: ReplicasReport }
  | { readonly kind: 'group'; readonly report: GroupReport }
  | { readonly kind: 'quorum'; readonly report: QuorumState }
  /** The facts since the transaction began. */
  | { readonly kind: 'transaction'; readonly report: readonly TransactionFact[] }
);

interface Base<State> {
  readonly state: State | undefined;
  /** What the frames have shown since the sample began. */
  readonly facts: readonly Fact[];
  /** True if the cluster did not respond to the samples after it. */
  readonly isStale: boolean;
}

/**
 * Returns the state of the cluster at a moment: the last sample before it, and what the frames have
 * proved since. A write takes a few milliseconds, so samples alone would miss its stages.
 */
export function statesAt(recording: Recording, atMs: number): readonly PastState[] {
  const arrows = recording.arrowsOf(unfoldedSubjects).filter((arrow) => arrow.atMs <= atMs);
  const factsSince = (fromMs: number) =>
    arrows.flatMap((arrow) => (fromMs <= arrow.atMs && arrow.facts) || []);
  const baseOf = <State>(
    samples: readonly { fromMs: number; toMs: number; state: State | undefined }[],
  ): Base<State> => {
    // A sample's clock has whole milliseconds.
    const earlier = samples.filter(({ toMs }) => toMs + 1 <= atMs);
    const sample = earlier.findLast(({ state }) => state !== undefined);
    const facts = sample === undefined ? [] : factsSince(sample.fromMs);
    return { state: sample?.state, facts, isStale: sample !== earlier.at(-1) };
  };
  const topics = topicsOf(baseOf(recording.samplesOf('replicas')));
  const kept = keptAt(recording.arrowsOf(['groups']), atMs);
  return [
    ...topics,
    ...groupsOf(baseOf(recording.samplesOf('group')), topics, kept),
    ...quorumOf(baseOf(recording.samplesOf('quorum'))),
    ...transactionsOf(factsSince(0)),
  ];
}

type Named<Report> = readonly (readonly [name: string, report: Report])[];
type PastTopic = PastState & { kind: 'replicas' };

function topicsOf({
  state = [],
  facts,
  isStale,
}: Base<Named<ReplicasReport>>): readonly PastTopic[] {
  const ofPartitions = facts.filter((fact) => fact.kind === 'partition');
  return state.map(([name, sampled]) => {
    const report = ofPartitions
      .filter(({ topic }) => topic === name)
      .reduce(withPartitionFact, sampled);
    return { kind: 'replicas', name, report, isStale };
  });
}

function groupsOf(
  { state, facts, isStale }: Base<Named<GroupReport>>,
  topics: readonly PastTopic[],
  kept: readonly GroupFact[],
): readonly PastState[] {
  const groups = new Map(state);
  for (const fact of facts) {
    if (fact.kind === 'group')
      groups.set(fact.group, withGroupFact(groups.get(fact.group) ?? newGroup, fact));
  }
  const ends = topics.flatMap(({ name: topic, report }) =>
    report.partitions.map(
      ({ partition, highWatermark }) =>
        ({ kind: 'partition', topic, partition, highWatermark }) as const,
    ),
  );
  return [...groups].map(([name, group]) => ({
    kind: 'group',
    name,
    report: kept
      .filter((fact) => fact.group === name)
      .reduce(withKept, ends.reduce(withEndOffset, group)),
    isStale,
  }));
}

function quorumOf({ state, facts, isStale }: Base<QuorumState>): readonly PastState[] {
  if (state === undefined || state.voters.length === 0) return [];
  const ofVoters = facts.filter((fact) => fact.kind === 'voter');
  const report = ofVoters.reduce(withVoterFact, isStale ? withoutLeader(state) : state);
  return [{ kind: 'quorum', name: '', report, isStale: false }];
}

function transactionsOf(facts: readonly Fact[]): readonly PastState[] {
  const byId = new Map<string, TransactionFact[]>();
  for (const fact of facts.filter((each) => each.kind === 'transaction')) {
    const earlier = byId.get(fact.transactionalId) ?? [];
    if (earlier.at(-1)?.state === 'open' && fact.state !== 'initialised') earlier.push(fact);
    else byId.set(fact.transactionalId, [fact]);
  }
  return [...byId].map(([name, report]) => ({ kind: 'transaction', name, report, isStale: false }));
}
