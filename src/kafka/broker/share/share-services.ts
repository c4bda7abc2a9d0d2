import type { ShareCoordinator } from '../../coordinator/share/share-coordinator.ts';
import type { ShareGroupMembers } from '../../coordinator/share/share-group-members.ts';
import type { ShareGroupOffsets } from '../../coordinator/share/share-group-offsets.ts';
import type { ShareGroupStore } from '../../coordinator/share/share-group-store.ts';
import type { Persister } from '../../coordinator/share/share-state.ts';
import type { BrokerServices } from '../broker-services.ts';
import type { BrokerChannels } from '../metadata/channel/broker-channels.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import type { ShareGroupConfigOf } from './share-group-config.ts';
import type { SharePartitionManager } from './share-partition-manager.ts';

/** The services for the handlers of share groups. */
export interface ShareServices extends BrokerServices {
  readonly share: {
    readonly store: ShareGroupStore;
    readonly members: ShareGroupMembers;
    readonly offsets: ShareGroupOffsets;
    readonly coordinator: ShareCoordinator;
    readonly persister: Persister;
    readonly partitions: SharePartitionManager;
    readonly channels: BrokerChannels;
    readonly configOf: ShareGroupConfigOf;
  };
}

export type ShareContext = RequestContextOf<ShareServices>;
