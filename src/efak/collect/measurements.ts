import { ruleKinds, targetOf, wholeValue } from '../alerts/alert-rule.ts';
import type { Measurement } from '../store/metric-store.ts';
import type { BrokerMetrics } from './broker-metrics.ts';
import type { ClusterSnapshot } from './cluster-snapshot.ts';
import { kpiIds } from './kpis.ts';
import { kpiSumOf } from './sums.ts';

type Value = readonly [kind: string, name: string, value: number | undefined];

/** Returns the values of a snapshot to store. Unknown values and partial sums are left out. */
export function measurementsOf(
  snapshot: ClusterSnapshot,
  brokers: readonly BrokerMetrics[],
): readonly Measurement[] {
  const { alias: cluster, state } = snapshot;
  const traffic = state === 'answering' ? [...trafficOf(snapshot), ...kpisOf(brokers)] : [];
  return [...traffic, ...ruleValuesOf(snapshot)].flatMap(([kind, name, value]) =>
    value === undefined ? [] : [{ cluster, kind, name, value }],
  );
}

function trafficOf({ recordsPerSecond, lag }: ClusterSnapshot): readonly Value[] {
  return [
    ['records-per-second', '', recordsPerSecond],
    ['lag', '', lag],
  ];
}

/** Returns what alert rules compare with their thresholds, so that a dry run can repeat it. */
function ruleValuesOf(snapshot: ClusterSnapshot): readonly Value[] {
  return ruleKinds.flatMap((kind) => {
    const targets = {
      group: snapshot.groups.map(({ groupId }) => groupId),
      topic: snapshot.topics.map(({ name }) => name),
      cluster: [''],
    }[targetOf(kind) ?? 'cluster'];
    return targets.map((target): Value => {
      return [kind, target, wholeValue({ kind, target }, snapshot)];
    });
  });
}

function kpisOf(brokers: readonly BrokerMetrics[]): readonly Value[] {
  return kpiIds.map((id): Value => ['kpi', id, kpiSumOf(brokers, id)]);
}
