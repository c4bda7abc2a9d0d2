import {
  formatMetrics,
  type Metric,
  type MetricSample,
  prometheusContentType,
} from '../../base/http/prometheus-text.ts';
import { groupedBy } from '../cluster/offset-questions.ts';
import type { ClusterCollector } from '../collect/cluster-collector.ts';
import { lagOf, type PartitionLag } from '../collect/group-lag.ts';
import type { ApiCall, Route } from './routes.ts';

const helps = {
  kafka_consumergroup_poll_time_ms: 'The time that the last read of the cluster took',
  kafka_consumergroup_group_topic_sum_lag:
    "The sum of a group's lag over the partitions of a topic",
  efak_cluster_up: '1 if a broker of the cluster responds, otherwise 0',
  kafka_consumergroup_group_offset: 'The committed offset of a partition',
  kafka_consumergroup_group_lag_seconds: 'The age of the oldest unread record of a partition',
  kafka_consumergroup_group_max_lag: "The highest lag of a group's partitions",
  kafka_partition_latest_offset: 'The end offset of a partition',
  kafka_consumergroup_group_lag: 'The end offset minus the committed offset of a partition',
  kafka_consumergroup_group_sum_lag: "The sum of a group's lag over all partitions",
  kafka_consumergroup_group_max_lag_seconds:
    'The age of the oldest record that a group has not read',
};

type Sample = readonly [
  name: keyof typeof helps,
  labels: MetricSample['labels'],
  value: number | undefined,
];

/**
 * Metrics for Prometheus, named as in kafka-lag-exporter. A client authenticates with
 * `efak.prometheus.token`.
 */
export const metricsRoutes: readonly Route[] = [
  { method: 'GET', path: '/metrics', access: 'tourist', handle: metrics },
];

function metrics({ services: { monitor } }: ApiCall): Response {
  const samples = monitor.aliases.flatMap((alias): readonly Sample[] => {
    const collector = monitor.collector(alias);
    const isUp = monitor.latest(alias)?.state === 'answering';
    const up: Sample = ['efak_cluster_up', { cluster_name: alias }, Number(isUp)];
    return collector === undefined || !isUp
      ? [up]
      : [
          up,
          [
            'kafka_consumergroup_poll_time_ms',
            { cluster_name: alias },
            monitor.latest(alias)?.roundMs,
          ],
          ...partitionSamples(alias, collector),
          ...groupSamples(alias, collector),
        ];
  });
  // Unknown values are left out. A 0 would look healthy, and no alert would fire.
  const known = samples.filter(([, , value]) => value !== undefined);
  const byName = groupedBy(known, ([name]) => name);
  const all = Array.from(
    byName,
    ([name, ofName]): Metric => ({
      name,
      type: 'gauge',
      help: helps[name],
      samples: ofName.map(([, labels, value = Number.NaN]) => ({ labels, value })),
    }),
  );
  return new Response(formatMetrics(all), { headers: { 'content-type': prometheusContentType } });
}

function partitionSamples(
  alias: string,
  { partitions, known }: ClusterCollector,
): readonly Sample[] {
  return partitions.map(({ topic, partition }) => {
    const labels = { cluster_name: alias, topic, partition };
    return ['kafka_partition_latest_offset', labels, known.ends.get(`${topic}-${partition}`)];
  });
}

function groupSamples(alias: string, collector: ClusterCollector): readonly Sample[] {
  const summaries = new Map(collector.summaries.map((summary) => [summary.groupId, summary]));
  return collector.groups.flatMap((group): readonly Sample[] => {
    const ofGroup = { cluster_name: alias, group: group.groupId };
    const rows = lagOf(group, collector.known);
    const byPartition = rows.flatMap(
      ({ topic, partition, committed, lag, member }): readonly Sample[] => {
        const labels = {
          ...ofGroup,
          topic,
          partition,
          consumer_id: member?.memberId ?? '',
          client_id: member?.clientId ?? '',
          member_host: member?.host ?? '',
        };
        const timeLag =
          committed === undefined ? undefined : collector.timeLag({ topic, partition }, committed);
        return [
          ['kafka_consumergroup_group_offset', labels, committed],
          ['kafka_consumergroup_group_lag', labels, lag],
          ['kafka_consumergroup_group_lag_seconds', labels, timeLag?.seconds],
        ];
      },
    );
    const summary = summaries.get(group.groupId);
    // A sum over only some partitions would look like a lag that has fallen.
    if (summary?.lag === undefined || summary.isLagAtLeast) return byPartition;
    const withKind = { ...ofGroup, is_simple_consumer: String(group.isSimple === true) };
    return [
      ...byPartition,
      ...topicSamples(ofGroup, rows),
      ['kafka_consumergroup_group_sum_lag', ofGroup, summary.lag],
      [
        'kafka_consumergroup_group_max_lag',
        withKind,
        rows.reduce((max, { lag = 0 }) => Math.max(max, lag), 0),
      ],
      ['kafka_consumergroup_group_max_lag_seconds', withKind, summary.timeLag?.seconds],
    ];
  });
}

function topicSamples(
  ofGroup: MetricSample['labels'],
  rows: readonly PartitionLag[],
): readonly Sample[] {
  const known = rows.filter(({ lag }) => lag !== undefined);
  return Array.from(
    groupedBy(known, ({ topic }) => topic),
    ([topic, own]): Sample => [
      'kafka_consumergroup_group_topic_sum_lag',
      { ...ofGroup, topic },
      own.reduce((sum, { lag = 0 }) => sum + Math.max(0, lag), 0),
    ],
  );
}
