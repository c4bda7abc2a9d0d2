import { isPreMigration } from '../../controller/features/zk-migration.ts';
import type { MetadataImage } from '../../controller/image/metadata-image.ts';
import { jsonField } from '../../zookeeper/client/kafka-znodes.ts';
import {
  type Caller,
  creation,
  deletion,
  type ReadZnode,
  readZnode,
  transact,
  update,
  watchZnode,
} from '../../zookeeper/client/znodes.ts';
import { controllerPath, epochOf, epochPath } from '../zookeeper/controller-election.ts';
import { ControllerWriter } from '../zookeeper/controller-writer.ts';
import { controllerText } from '../zookeeper/zk-data.ts';

export const migrationPath = '/migration';

/** An active KRaft controller. */
export interface Claimant {
  readonly nodeId: number;
  readonly epoch: number;
}

/** The epoch in which this process last sent a claim. The claim may have succeeded without a response. */
export interface OwnClaim {
  epoch: number | undefined;
}

/** The migration cannot continue until an operator acts. */
export class MigrationError extends Error {
  override readonly name = 'MigrationError';
}

/** Returns the text of `/migration`: the controller that writes to ZooKeeper, and its last written record. */
export function migrationText(
  claimant: Claimant = { nodeId: -1, epoch: -1 },
  written = { offset: -1, epoch: -1 },
): string {
  return JSON.stringify({
    version: 0,
    kraft_metadata_offset: written.offset,
    kraft_controller_id: claimant.nodeId,
    kraft_metadata_epoch: written.epoch,
    kraft_controller_epoch: claimant.epoch,
  });
}

/**
 * Replaces `/controller` with a persistent znode, so that no broker can be elected. The same multi increments
 * `/controller_epoch`, which fences all earlier writers. `own` remembers the claim for the next call. Rejects with
 * MigrationError or KeeperError.
 */
export async function claimController(
  zk: Caller,
  claimant: Claimant,
  own: OwnClaim,
  { image, nowMs }: { readonly image: MetadataImage; readonly nowMs: number },
): Promise<ControllerWriter> {
  const stored = await readZnode(zk, epochPath);
  const migration = await watchZnode(zk, migrationPath);
  if (stored === undefined || migration === undefined) throw reverted();
  checkHistory(image, migration, stored);
  const lastEpoch = numberIn(migration, 'kraft_controller_epoch');
  // An epoch has one leader. So a claim of this epoch that this process did not send comes from another quorum.
  if (claimant.epoch < lastEpoch || (claimant.epoch === lastEpoch && own.epoch !== lastEpoch)) {
    throw new MigrationError(
      `Cannot register KRaft controller ${claimant.nodeId} with epoch ${claimant.epoch}, because ${migrationPath} has the same or newer epoch ${lastEpoch}.`,
    );
  }
  const written = {
    offset: numberIn(migration, 'kraft_metadata_offset'),
    epoch: numberIn(migration, 'kraft_metadata_epoch'),
  };
  const epoch = epochOf(stored.text) + 1;
  own.epoch = claimant.epoch;
  await transact(zk, [
    update(epochPath, `${epoch}`, stored.stat.version),
    update(migrationPath, migrationText(claimant, written), migration.stat.version),
    ...((await readZnode(zk, controllerPath)) ? [deletion(controllerPath)] : []),
    creation(controllerPath, controllerText(claimant.nodeId, nowMs, claimant.epoch)),
  ]);
  return new ControllerWriter(zk, {
    leaderId: claimant.nodeId,
    epoch,
    epochVersion: stored.stat.version + 1,
  });
}

/** Throws MigrationError if ZooKeeper and the KRaft log have gone separate ways. One would overwrite the other. */
function checkHistory(
  image: MetadataImage,
  migration: ReadZnode,
  controllerEpoch: ReadZnode,
): void {
  if (isPreMigration(image)) {
    if (numberIn(migration, 'kraft_metadata_offset') < 0) return;
    throw new MigrationError(
      `ZooKeeper has the ${migrationPath} znode of an earlier migration. If that migration was reverted, delete the znode to migrate again.`,
    );
  }
  // A claim changes both znodes. The election of a broker changes only the epoch.
  const wasBrokerElected = migration.stat.mzxid < controllerEpoch.stat.mzxid;
  if (wasBrokerElected || numberIn(migration, 'kraft_controller_id') < 0) throw reverted();
}

function reverted(): MigrationError {
  return new MigrationError(
    'KRaft controller indicates an active migration, but the ZK state does not. This quorum no longer writes to ZooKeeper. Finish the revert, then format the controllers again.',
  );
}

function numberIn({ text }: ReadZnode, name: string): number {
  const value = jsonField(text, name);
  return typeof value === 'number' ? value : -1;
}
