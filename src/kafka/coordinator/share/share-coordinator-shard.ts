import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import { shareGroupStateTopic } from '../../protocol/internal-topics.ts';
import {
  type ShareSnapshotValue,
  shareSnapshotKey,
  shareSnapshotValue,
} from '../../protocol/schemas/records/share-snapshot.ts';
import { groupCoordinatorType } from '../group/group-coordinator-type.ts';
import { versionOf, withVersion } from '../group/record-version.ts';
import type { CoordinatorShard, CoordinatorType } from '../runtime/coordinator-type.ts';
import { coordinatorKeyOf, type SharePartitionKey } from './share-state.ts';

/** A record of `__share_group_state`. A null value is a tombstone. */
export interface ShareSnapshot {
  readonly key: SharePartitionKey;
  readonly value: ShareSnapshotValue | null;
}

/** The share partitions of one partition of `__share_group_state`. */
export class ShareCoordinatorShard implements CoordinatorShard<ShareSnapshot> {
  readonly kind = 'shard';
  readonly snapshots = new Map<string, ShareSnapshot>();

  replay(record: ShareSnapshot): void {
    if (record.value === null) this.snapshots.delete(coordinatorKeyOf(record.key));
    else this.snapshots.set(coordinatorKeyOf(record.key), record);
  }

  // The topic has no transactions, and the shard has no timers.
  endTransaction(): void {}
  onLoaded(): void {}
  dispose(): void {}
}

const source = 'org.apache.kafka.coordinator.share.ShareCoordinatorService';

export const shareCoordinatorType: CoordinatorType<ShareCoordinatorShard, ShareSnapshot, null> = {
  topic: shareGroupStateTopic,
  loadSource: source,
  source,
  createShard: () => new ShareCoordinatorShard(),
  encode: ({ key, value }) => ({
    key: withVersion(0, encodeMessage(shareSnapshotKey, 0, key)),
    value: value && withVersion(0, encodeMessage(shareSnapshotValue, 0, value)),
  }),
  decode({ key, value }) {
    if (versionOf(key) !== 0) return undefined;
    return {
      key: decodeMessage(shareSnapshotKey, 0, key.subarray(2)),
      value: value && decodeMessage(shareSnapshotValue, versionOf(value), value.subarray(2)),
    };
  },
  appendError: groupCoordinatorType.appendError,
  loadedMessage: ({ nodeId, partition, leaderEpoch, elapsedMs, recordCount }) =>
    `[ShareCoordinator id=${nodeId}] Finished loading ${recordCount} records from __share_group_state-${partition} with epoch ${leaderEpoch} in ${elapsedMs}ms.`,
};
