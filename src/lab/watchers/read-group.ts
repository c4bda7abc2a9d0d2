import type { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import type { TopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import type { Brokers } from './brokers.ts';
import type { GroupPartition, GroupReport } from './reports.ts';

const partitionsMax = 24;
const idleMax = 12;

/** Reads a group's members and offsets. Returns undefined if the group does not exist. */
export async function readGroup(
  brokers: Brokers,
  admin: GroupAdmin,
  groupId: string,
): Promise<GroupReport | undefined> {
  // Asking for the coordinator of an unknown group would create `__consumer_offsets`.
  if (!(await admin.list()).some((group) => group.groupId === groupId)) return undefined;
  const { state, members } = await admin.describe(groupId);
  const offsets = await admin.offsets(groupId);
  const used = [...offsets, ...members.flatMap(({ assignment }) => assignment)];
  const known = await brokers.partitionsOf([...new Set(used.map(({ topic }) => topic))]);
  const partitions = await Promise.all(
    known.map(async (led): Promise<GroupPartition> => {
      const { topic, partition } = led;
      const isSame = (other: TopicPartition) =>
        other.topic === topic && other.partition === partition;
      return {
        topic,
        partition,
        committed: offsets.find(isSame)?.offset,
        endOffset: await brokers.offset('highWatermark', led),
        member: members.find(({ assignment }) => assignment.some(isSame))?.clientId,
      };
    }),
  );
  const idle = members.filter(({ assignment }) => assignment.length === 0);
  return {
    state,
    memberCount: members.length,
    idle: idle.slice(0, idleMax).map(({ clientId }) => clientId),
    lag: partitions.reduce((sum, each) => sum + (lagOf(each) ?? 0), 0),
    partitions: partitions.slice(0, partitionsMax),
    partitionCount: partitions.length,
  };
}

function lagOf({ committed, endOffset }: GroupPartition): number | undefined {
  if (committed === undefined || endOffset === undefined) return undefined;
  return Math.max(0, endOffset - committed);
}
