import type { DeleteTopicsRequest } from '../../../protocol/schemas/20-delete-topics.ts';
import type { UpdateFeaturesRequest } from '../../../protocol/schemas/57-update-features.ts';
import { ZERO_UUID } from '../../../protocol/uuid.ts';

/**
 * Converts requests from old clients to the fields of the newest version. Brokers forward requests to the controller
 * in the newest version that both nodes support.
 */
export const newestForms = {
  /** v6 has a list of topics with names or ids instead of a list of names. */
  deleteTopics({ topicNames, topics, ...rest }: DeleteTopicsRequest): DeleteTopicsRequest {
    const named = topicNames.map((name) => ({ name, topicId: ZERO_UUID }));
    return { ...rest, topicNames: [], topics: [...topics, ...named] };
  },

  /** v1 has an upgrade type instead of the `allowDowngrade` flag. Type 2 is a safe downgrade (KIP-778). */
  updateFeatures({ featureUpdates, ...rest }: UpdateFeaturesRequest): UpdateFeaturesRequest {
    return {
      ...rest,
      featureUpdates: featureUpdates.map(({ allowDowngrade, ...update }) => ({
        ...update,
        allowDowngrade: false,
        upgradeType: allowDowngrade ? 2 : update.upgradeType,
      })),
    };
  },
} as const;
