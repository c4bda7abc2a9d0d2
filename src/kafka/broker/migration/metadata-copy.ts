import {
  type ControllerContext,
  RECORDS_PER_BATCH_MAX,
} from '../../controller/controller-context.ts';
import {
  isControllerRegistrationSupported,
  isTransactionSupported,
} from '../../controller/features/metadata-version.ts';
import {
  zkMigrationStateRecord,
  zkMigrationStates,
} from '../../controller/features/zk-migration.ts';
import { TRANSACTION_RECORDS_MAX } from '../../controller/image/metadata-delta.ts';
import {
  emptyImage,
  type MetadataImage,
  metadataVersionOf,
} from '../../controller/image/metadata-image.ts';
import type { MetadataRecordInput } from '../../controller/image/metadata-record.ts';
import { changesBetween, inTransaction } from './image-changes.ts';
import { MigrationError } from './migration-znode.ts';

// When the metadata may be copied from ZooKeeper to KRaft, and the records that do it.

/** Returns the log message if the copy has to wait for a controller. */
export function awaitedControllers({
  image,
  settings: { voterIds = [] },
}: ControllerContext): string | undefined {
  if (!isControllerRegistrationSupported(metadataVersionOf(image))) return undefined;
  const id = voterIds.find((each) => !image.controllers.get(each)?.zkMigrationReady);
  if (id === undefined) return undefined;
  const reason = image.controllers.has(id)
    ? `Controller ${id} has not enabled zookeeper.metadata.migration.enable`
    : `No registration found for controller ${id}`;
  return `Still waiting for all controller nodes ready to begin the migration. Not ready due to:${reason}`;
}

/** Returns the log message if the copy has to wait for a broker that runs or has replicas. */
export function awaitedBrokers(
  kraft: MetadataImage,
  zk: MetadataImage,
  liveIds: readonly number[],
): string | undefined {
  if (kraft.brokers.size === 0)
    return 'No brokers are known to KRaft, waiting for brokers to register.';
  if (liveIds.length === 0)
    return 'No brokers are registered in ZK, waiting for brokers to register.';
  // A broker may have restarted without the setting since its announcement.
  const isReady = (id: number) => kraft.brokers.has(id) && zk.brokers.get(id)?.isMigratingZkBroker;
  const missing = (ids: readonly number[]) => ids.filter((id) => !isReady(id)).join(', ');
  const [live, assigned] = [missing(liveIds), missing(replicaIdsOf(zk))];
  if (live !== '') return `Still waiting for ZK brokers [${live}] to register with KRaft.`;
  if (assigned === '') return undefined;
  return `Still waiting for ZK brokers [${assigned}] found in metadata to register with KRaft.`;
}

/** Returns the records that copy the metadata and start the dual write, all or nothing. Throws MigrationError. */
export function copyRecords(
  kraft: MetadataImage,
  zk: MetadataImage,
): readonly MetadataRecordInput[] {
  const level = metadataVersionOf(kraft);
  // Leave out the brokers that were taken out of service before the migration.
  const brokers = new Map(
    [...zk.brokers].filter(([, each]) => each.isMigratingZkBroker || !each.fenced),
  );
  const records = [
    ...changesBetween({ ...emptyImage, brokers: kraft.brokers }, { ...zk, brokers }, level),
    zkMigrationStateRecord(zkMigrationStates.MIGRATION),
  ];
  const countMax = isTransactionSupported(level) ? TRANSACTION_RECORDS_MAX : RECORDS_PER_BATCH_MAX;
  if (countMax < records.length) {
    throw new MigrationError(
      `The metadata in ZooKeeper needs ${records.length} records. A migration can copy ${countMax}.`,
    );
  }
  return isTransactionSupported(level) ? inTransaction('ZK Migration', records) : records;
}

/** Returns the log message after the copy (`MigrationManifest`). */
export function copySummary(records: readonly MetadataRecordInput[], image: MetadataImage): string {
  const copied = records.filter(({ kind }) => !/Transaction|Migration|Broker/.test(kind));
  const counts = new Map<string, number>();
  for (const { kind } of copied) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const types = Array.from(
    counts,
    ([kind, count]) => `${kind.replace(/\B[A-Z]/g, '_$&').toUpperCase()}=${count}`,
  );
  const { offset, epoch } = image.provenance;
  const ids = replicaIdsOf(image);
  return `Completed migration of metadata from ZooKeeper to KRaft. ${copied.length} records were generated. The record types were {${types.join(', ')}}. The current metadata offset is now ${offset} with an epoch of ${epoch}. Saw ${ids.length} brokers in the migrated metadata [${ids.join(', ')}].`;
}

function replicaIdsOf({ topics }: MetadataImage): readonly number[] {
  const partitions = [...topics.byId.values()].flatMap((topic) => topic.partitions);
  return [...new Set(partitions.flatMap(({ replicas }) => replicas))].toSorted((a, b) => a - b);
}
