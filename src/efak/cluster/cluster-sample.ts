import type { DescribeClusterResponse } from '../../kafka/protocol/schemas/60-describe-cluster.ts';
import type { PartitionReport, QuorumReport } from './cluster-report.ts';

/** The result of one round of requests. */
export interface ClusterSample {
  /** Wall-clock time when the leader responded, or when the wait for it ended. */
  readonly atMs: number;
  /** The same moment on the monotonic clock. */
  readonly monotonicMs: number;
  /**
   * When the connection to the last leader broke, on the monotonic clock. This is when its process
   * ended.
   */
  readonly leaderGoneAtMs: number | undefined;
  /** True if any node of the cluster has responded. */
  readonly isAnswered: boolean;
  readonly quorum: QuorumReport | undefined;
  /** Undefined if the round read only the quorum, or if no broker responded. */
  readonly metadata: MetadataSample | undefined;
  /** High watermarks by partition, such as `topic-0`. Only those whose leader has responded. */
  readonly offsets: ReadonlyMap<string, number>;
}

export interface MetadataSample {
  /** The machine of the broker that responded. */
  readonly from: string;
  readonly clusterId: string;
  readonly brokers: readonly DescribedBroker[];
  readonly partitions: readonly PartitionReport[];
  readonly topics: number;
}

export type DescribedBroker = Pick<
  DescribeClusterResponse['brokers'][number],
  'brokerId' | 'host' | 'port' | 'rack' | 'isFenced'
>;
