import {
  type TopicPartition,
  withoutPartitions,
} from '../../kafka/client/connection/topic-partition.ts';
import type { Consumer } from '../../kafka/client/consumer/consumer.ts';
import type { StreamTask } from './stream-task.ts';
import type { TopologyPlan } from './task-plan.ts';

/** Stops fetching the partitions that have `recordsMax` waiting records, and resumes the others. */
export function limitWaitingRecords(
  consumer: Consumer,
  tasks: readonly StreamTask[],
  recordsMax: number,
): void {
  const full = tasks.flatMap((task) =>
    task.partitions.filter(
      ({ topic, partition }) => recordsMax <= task.waitingRecords(topic, partition),
    ),
  );
  consumer.resume(consumer.assignment);
  consumer.pause(full);
}

/** Applies `Consumed.withOffsetResetPolicy` to the partitions that have no committed offset. */
export function applyResetPolicies(
  consumer: Consumer,
  plan: TopologyPlan,
  partitions: readonly TopicPartition[],
  committed: readonly TopicPartition[],
): void {
  const sources = new Map(plan.subTopologies.flatMap((each) => [...each.sources]));
  for (const each of withoutPartitions(partitions, committed)) {
    const policy = sources.get(each.topic)?.offsetReset;
    if (policy !== undefined) consumer.seekTo(policy, [each]);
  }
}
