import type { ShareGroupCurrentMemberAssignmentValue } from '../../protocol/schemas/records/share-group-current-member-assignment.ts';
import type { ShareGroupMemberMetadataValue } from '../../protocol/schemas/records/share-group-member-metadata.ts';
import type { ShareGroupStatePartitionMetadataValue } from '../../protocol/schemas/records/share-group-state-partition-metadata.ts';
import type { ShareGroupRecord } from './share-group-record.ts';

export type SharedTopic = ShareGroupStatePartitionMetadataValue['initializedTopics'][number];
export type ShareAssignment = ShareGroupCurrentMemberAssignmentValue['assignedPartitions'];

/** The durable state of a share group. It is replayed even while share groups are off, so that its id stays taken. */
export class ShareGroup {
  readonly groupId: string;
  readonly members = new Map<string, ShareGroupMemberMetadataValue>();
  readonly assignments = new Map<string, ShareGroupCurrentMemberAssignmentValue>();
  epoch = 0;
  /** The share coordinator has a state for these partitions. Only they are assigned. */
  initializedTopics: readonly SharedTopic[] = [];
  /** The share coordinator may or may not have a state for these partitions. */
  initializingTopics: readonly SharedTopic[] = [];

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get state(): 'Empty' | 'Stable' {
    return this.members.size === 0 ? 'Empty' : 'Stable';
  }
}

export function replayShareGroup(groups: Map<string, ShareGroup>, record: ShareGroupRecord): void {
  const { groupId } = record;
  const group = groups.get(groupId) ?? new ShareGroup(groupId);
  if (record.value !== null) groups.set(groupId, group);
  switch (record.kind) {
    case 'share-group':
      if (record.value === null) groups.delete(groupId);
      else group.epoch = record.value.epoch;
      return;
    case 'share-member':
      if (record.value === null) group.members.delete(record.memberId);
      else group.members.set(record.memberId, record.value);
      return;
    case 'share-assignment':
      if (record.value === null) group.assignments.delete(record.memberId);
      else group.assignments.set(record.memberId, record.value);
      return;
    case 'share-partitions':
      group.initializedTopics = record.value?.initializedTopics ?? [];
      group.initializingTopics = record.value?.initializingTopics ?? [];
  }
}
