import { configResourceTypes, type MetadataImage } from '../image/metadata-image.ts';

/** The feature that turns on share groups (KIP-932). Nodes do not register it, so that they look like Kafka 3.8. */
export const shareVersion = { name: 'share.version', minVersion: 0, maxVersion: 1 } as const;

export function hasShareGroups({ features }: MetadataImage): boolean {
  return features.has(shareVersion.name);
}

/** Groups have configs only while share groups are on. */
export function isConfigResourceType(image: MetadataImage, resourceType: number): boolean {
  if (resourceType === configResourceTypes.GROUP) return hasShareGroups(image);
  return Object.values<number>(configResourceTypes).includes(resourceType);
}
