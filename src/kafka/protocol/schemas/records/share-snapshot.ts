import type { MessageOf, MessageSchema, StructSchema } from '../../schema.ts';

export const shareSnapshotKey = {
  name: 'ShareSnapshotKey',
  versions: [0, 0],
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topicId', type: 'uuid' },
    { name: 'partition', type: 'int32' },
  ],
} as const satisfies MessageSchema;
export type ShareSnapshotKey = MessageOf<typeof shareSnapshotKey>;

const stateBatch = {
  name: 'StateBatch',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'deliveryState', type: 'int8' },
    { name: 'deliveryCount', type: 'int16' },
  ],
} as const satisfies StructSchema;

export const shareSnapshotValue = {
  name: 'ShareSnapshotValue',
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'snapshotEpoch', type: 'int32' },
    { name: 'stateEpoch', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
    { name: 'deliveryCompleteCount', type: 'int32', tag: 0, tagged: '0+', default: -1 },
    { name: 'createTimestamp', type: 'int64' },
    { name: 'writeTimestamp', type: 'int64' },
    { name: 'stateBatches', type: [stateBatch] },
  ],
} as const satisfies MessageSchema;
export type ShareSnapshotValue = MessageOf<typeof shareSnapshotValue>;
