import type { MessageOf, MessageSchema } from '../../schema.ts';

export const shareGroupMetadataKey = {
  name: 'ShareGroupMetadataKey',
  versions: [11, 11],
  fields: [{ name: 'groupId', type: 'string' }],
} as const satisfies MessageSchema;
export type ShareGroupMetadataKey = MessageOf<typeof shareGroupMetadataKey>;

export const shareGroupMetadataValue = {
  name: 'ShareGroupMetadataValue',
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'epoch', type: 'int32' },
    { name: 'metadataHash', type: 'int64' },
  ],
} as const satisfies MessageSchema;
export type ShareGroupMetadataValue = MessageOf<typeof shareGroupMetadataValue>;
