import type { BrokerRegistrationRequest } from '../../protocol/schemas/62-broker-registration.ts';
import { ControllerError } from '../controller.ts';
import type { MetadataImage } from '../image/metadata-image.ts';
import type { MetadataRecordInput } from '../image/metadata-record.ts';
import { isZkMigrationStateSupported, metadataVersionName } from './metadata-version.ts';

// The rules of a migration from ZooKeeper (KIP-866) that every controller follows, also without the setting.

/** Kafka's `ZkMigrationState`. `ZK` is only a value of the metric. */
export const zkMigrationStates = {
  NONE: 0,
  MIGRATION: 1,
  PRE_MIGRATION: 2,
  POST_MIGRATION: 3,
  ZK: 4,
} as const;
const { NONE, MIGRATION, PRE_MIGRATION, POST_MIGRATION } = zkMigrationStates;

/** `zookeeper.metadata.migration.enable` does not fit the metadata log. The messages are Kafka's. */
export class ActivationError extends Error {
  override readonly name = 'ActivationError';
  readonly javaName = 'java.lang.RuntimeException';
}

export interface MigrationActivation {
  readonly state: number;
  /** For the log. Undefined in a cluster that was created with KRaft. */
  readonly message?: string;
}

const setting = "'zookeeper.metadata.migration.enable'";

export function zkMigrationStateRecord(zkMigrationState: number): MetadataRecordInput {
  return { kind: 'ZkMigrationStateRecord', version: 0, message: { zkMigrationState } };
}

/** Returns the state with which an empty log begins. Throws ActivationError. */
export function firstMigrationState(level: number, isEnabled: boolean): MigrationActivation {
  if (!isEnabled) return { state: NONE };
  if (!isZkMigrationStateSupported(level)) {
    throw new ActivationError(
      `The bootstrap metadata.version ${metadataVersionName(level)} does not support ZK migrations. Cannot continue with ZK migrations enabled.`,
    );
  }
  return {
    state: PRE_MIGRATION,
    message:
      'Putting the controller into pre-migration mode. No metadata updates will be allowed until the ZK metadata has been migrated.',
  };
}

/** Returns the state after an election. A controller without the setting ends the migration. Throws ActivationError. */
export function nextMigrationState(state: number, isEnabled: boolean): MigrationActivation {
  const loaded = 'Loaded ZK migration state of';
  switch (state) {
    case PRE_MIGRATION:
      return {
        state,
        message: `${loaded} PRE_MIGRATION. Activating pre-migration controller without empty log. There may be a partial migration.`,
      };
    case MIGRATION:
      if (isEnabled)
        return {
          state,
          message: `${loaded} MIGRATION. Staying in ZK migration mode since ${setting} is still 'true'.`,
        };
      return {
        state: POST_MIGRATION,
        message: `${loaded} MIGRATION. Completing the ZK migration since this controller was configured with ${setting} set to 'false'.`,
      };
    case POST_MIGRATION: {
      const ignored = ` Ignoring ${setting} value of 'true' since the ZK migration has been completed.`;
      return { state, message: `${loaded} POST_MIGRATION.${isEnabled ? ignored : ''}` };
    }
    default:
      if (!isEnabled) return { state };
      throw new ActivationError(
        'Should not have ZK migrations enabled on a cluster that was created in KRaft mode.',
      );
  }
}

export function isPreMigration({ zkMigrationState }: MetadataImage): boolean {
  return zkMigrationState === PRE_MIGRATION;
}

export function isMigrationInProgress(image: MetadataImage): boolean {
  return isPreMigration(image) || image.zkMigrationState === MIGRATION;
}

/** Throws ControllerError while the metadata is still in ZooKeeper. Brokers retry such a request. */
export function refuseInPreMigration(image: MetadataImage): void {
  if (isPreMigration(image))
    throw new ControllerError('NOT_CONTROLLER', 'The controller is in pre-migration mode.');
}

/**
 * Returns whether a broker in ZooKeeper mode only announces that it is ready for the migration. Its registration
 * with listeners goes to the controller in `/controller`, and is copied with the other metadata.
 */
export function isAnnouncement({
  isMigratingZkBroker,
  listeners,
}: BrokerRegistrationRequest): boolean {
  return isMigratingZkBroker && listeners.length === 0;
}

export function migratingZkBrokerCount({ brokers }: MetadataImage): number {
  return [...brokers.values()].filter(({ isMigratingZkBroker }) => isMigratingZkBroker).length;
}
