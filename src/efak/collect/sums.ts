import type { BrokerMetrics } from './broker-metrics.ts';
import type { ClusterSnapshot, GroupSummary, TopicSummary } from './cluster-snapshot.ts';
import type { KpiId } from './kpis.ts';

/** Adds the known numbers. Returns undefined if none is known. */
export function sumOf(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length === 0 ? undefined : known.reduce((sum, value) => sum + value, 0);
}

/** Adds the numbers. Returns undefined if one of them is unknown. */
export function wholeSumOf(values: readonly (number | undefined)[]): number | undefined {
  return values.includes(undefined) ? undefined : sumOf(values);
}

/** Returns the sums over a cluster. `hasAllGroups` is false if a coordinator is missing. */
export function totalsOf(
  topics: readonly TopicSummary[],
  groups: readonly GroupSummary[],
  hasAllGroups: boolean,
): Pick<ClusterSnapshot, 'recordsPerSecond' | 'isRatePartial' | 'lag' | 'isLagPartial'> {
  const isRatePartial = topics.some(({ isRateAtLeast }) => isRateAtLeast);
  const isLagPartial = !hasAllGroups || groups.some(({ isLagAtLeast }) => isLagAtLeast);
  return {
    recordsPerSecond: isRatePartial
      ? undefined
      : sumOf(topics.map((each) => each.recordsPerSecond)),
    isRatePartial,
    lag: isLagPartial ? undefined : sumOf(groups.map(({ lag }) => lag)),
    isLagPartial,
  };
}

/** Adds a KPI over the brokers that have it. Returns undefined if a broker's metrics cannot be read. */
export function kpiSumOf(brokers: readonly BrokerMetrics[], id: KpiId): number | undefined {
  if (brokers.some(({ problem }) => problem !== undefined)) return undefined;
  return sumOf(brokers.map(({ kpis }) => kpis[id]));
}
