import { errorNameOf } from '../../protocol/error-codes.ts';
import { apiVersionsCall, updateFeaturesCall } from '../connection/api-calls.ts';
import { BrokerError } from '../connection/client-errors.ts';
import type { Admin } from './admin.ts';
import { throwIfError } from './response-errors.ts';

export interface FeatureDescription {
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** 0 if the feature is not finalized. */
  readonly finalizedLevel: number;
}

/** Kafka's `FeatureUpdate.UpgradeType`, with the codes on the wire. */
const upgradeTypes = { upgrade: 1, safeDowngrade: 2, unsafeDowngrade: 3 } as const;

export interface FeatureUpdate {
  readonly name: string;
  readonly level: number;
  readonly upgradeType: keyof typeof upgradeTypes;
}

/** Returns the features that a node supports. `epoch` is the metadata log offset of the finalized features, if any. */
export async function describeFeatures(admin: Admin): Promise<{
  readonly features: readonly FeatureDescription[];
  readonly epoch: number | undefined;
}> {
  const response = await admin.call('describeFeatures', apiVersionsCall, {
    clientSoftwareName: 'brokerlab',
    clientSoftwareVersion: '3.8.0',
  });
  throwIfError(response.errorCode);
  const finalized = new Map(
    response.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
  );
  const features = response.supportedFeatures.map(({ name, minVersion, maxVersion }) => {
    return { name, minVersion, maxVersion, finalizedLevel: finalized.get(name) ?? 0 };
  });
  const { finalizedFeaturesEpoch: epoch } = response;
  return { features, epoch: epoch < 0 ? undefined : epoch };
}

/** Changes finalized levels, or only validates the change. Returns an error for each feature that failed. */
export async function updateFeatures(
  admin: Admin,
  updates: readonly FeatureUpdate[],
  validateOnly: boolean,
): Promise<ReadonlyMap<string, BrokerError>> {
  const response = await admin.call('updateFeatures', updateFeaturesCall, {
    timeoutMs: admin.client.config.requestTimeoutMs,
    validateOnly,
    featureUpdates: updates.map(({ name, level, upgradeType }) => ({
      feature: name,
      maxVersionLevel: level,
      upgradeType: upgradeTypes[upgradeType],
    })),
  });
  throwIfError(response.errorCode, response.errorMessage);
  const failed = response.results.filter(({ errorCode }) => errorCode !== 0);
  return new Map(
    failed.map(({ feature, errorCode, errorMessage }) => [
      feature,
      new BrokerError(errorNameOf(errorCode), errorMessage),
    ]),
  );
}
