import type { GroupTopics } from '../group/consumer/group-topics.ts';
import { type CoordinatorPorts, CoordinatorRuntime } from '../runtime/coordinator-runtime.ts';
import type { Coordinator } from '../runtime/coordinator-type.ts';
import { commitRecords, shardOf } from './commit-records.ts';
import {
  type ShareCoordinatorShard,
  type ShareSnapshot,
  shareCoordinatorType,
} from './share-coordinator-shard.ts';
import {
  coordinatorKeyOf,
  noShareState,
  type Persister,
  type SharePartitionKey,
  type ShareState,
  type StateOperation,
  shareError,
} from './share-state.ts';

/**
 * Stores the states of share partitions in `__share_group_state`.
 * Simplified: each write is a whole snapshot, and compaction removes old ones. Kafka writes updates and prunes the log.
 */
export class ShareCoordinator implements Coordinator, Persister {
  readonly topic = shareCoordinatorType.topic;
  readonly #runtime: CoordinatorRuntime<ShareCoordinatorShard, ShareSnapshot, null>;
  readonly #topics: GroupTopics;

  constructor(ports: CoordinatorPorts, topics: GroupTopics, nodeId: number) {
    this.#runtime = new CoordinatorRuntime(shareCoordinatorType, ports, null, nodeId);
    this.#topics = topics;
  }

  async call(
    operation: StateOperation,
    key: SharePartitionKey,
    given: Partial<ShareState> = {},
  ): Promise<ShareState> {
    const name = coordinatorKeyOf(key);
    const stored = shardOf(this.#runtime, name).snapshots.get(name)?.value ?? undefined;
    if (operation === 'summarize') return stored ?? noShareState;
    if (operation === 'delete') {
      await commitRecords(this.#runtime, name, [{ key, value: null }]);
      return noShareState;
    }
    if (this.#topics.nameOf(key.topicId) === undefined)
      throw shareError('UNKNOWN_TOPIC_OR_PARTITION');
    const writeTimestamp = this.#runtime.ports.clock.nowMs();
    const value = {
      ...(operation === 'initialize' ? initialized(stored, given) : updated(stored, given)),
      snapshotEpoch: ((stored?.snapshotEpoch ?? -1) + 1) % 2 ** 31,
      createTimestamp: stored?.createTimestamp ?? writeTimestamp,
      writeTimestamp,
    };
    // A read is written too. That fences the previous leader, and proves that the returned state is committed.
    await commitRecords(this.#runtime, name, [{ key, value }]);
    return value;
  }

  partitionFor(key: string): number {
    return this.#runtime.partitionFor(key);
  }

  onElection(partition: number, leaderEpoch: number): Promise<void> {
    return this.#runtime.load(partition, leaderEpoch);
  }

  onResignation(partition: number): void {
    this.#runtime.unload(partition);
  }

  onTopicDeleted(): void {
    this.#runtime.decideAll((decision, { snapshots }) => {
      for (const { key } of snapshots.values()) {
        if (this.#topics.nameOf(key.topicId) === undefined) decision.write({ key, value: null });
      }
    });
  }

  dispose(): void {
    this.#runtime.unloadAll();
  }
}

function initialized(
  stored: ShareState | undefined,
  { stateEpoch = 0, startOffset = -1 }: Partial<ShareState>,
): ShareState {
  if (stateEpoch < (stored?.stateEpoch ?? 0)) throw shareError('FENCED_STATE_EPOCH');
  // A retry must not undo the progress since its first attempt.
  if (stateEpoch === stored?.stateEpoch) return stored;
  return { ...noShareState, stateEpoch, startOffset, leaderEpoch: stored?.leaderEpoch ?? 0 };
}

function updated(stored: ShareState | undefined, given: Partial<ShareState>): ShareState {
  if (stored === undefined)
    throw shareError('UNKNOWN_TOPIC_OR_PARTITION', 'The share partition is not initialized.');
  const next = { ...stored, ...given };
  if (next.leaderEpoch < stored.leaderEpoch) throw shareError('FENCED_LEADER_EPOCH');
  // A lower start offset comes from a write that timed out and arrives late.
  if (next.stateEpoch !== stored.stateEpoch || next.startOffset < stored.startOffset)
    throw shareError('FENCED_STATE_EPOCH');
  return next;
}
