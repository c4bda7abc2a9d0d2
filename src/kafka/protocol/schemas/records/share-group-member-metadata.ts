import type { MessageOf, MessageSchema } from '../../schema.ts';

export const shareGroupMemberMetadataKey = {
  name: 'ShareGroupMemberMetadataKey',
  versions: [10, 10],
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'memberId', type: 'string' },
  ],
} as const satisfies MessageSchema;
export type ShareGroupMemberMetadataKey = MessageOf<typeof shareGroupMemberMetadataKey>;

export const shareGroupMemberMetadataValue = {
  name: 'ShareGroupMemberMetadataValue',
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'rackId', type: 'string', nullable: '0+' },
    { name: 'clientId', type: 'string' },
    { name: 'clientHost', type: 'string' },
    { name: 'subscribedTopicNames', type: ['string'] },
  ],
} as const satisfies MessageSchema;
export type ShareGroupMemberMetadataValue = MessageOf<typeof shareGroupMemberMetadataValue>;
