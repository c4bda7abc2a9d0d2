import type { Disposable } from '../../../base/disposable.ts';
import { sleep } from '../../../base/scheduler.ts';
import { NO_LEADER, topicByName } from '../../controller/image/metadata-image.ts';
import { GroupError } from '../../coordinator/group/consumer/group-error.ts';
import type { ShareCoordinator } from '../../coordinator/share/share-coordinator.ts';
import {
  coordinatorKeyOf,
  type Persister,
  type SharePartitionKey,
  type ShareState,
  type StateOperation,
  shareError,
} from '../../coordinator/share/share-state.ts';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { BrokerServices } from '../broker-services.ts';
import type { BrokerChannels } from '../metadata/channel/broker-channels.ts';
import { StateSender } from './state-sender.ts';

/** Longer than the failover of a killed broker, and shorter than a client's `request.timeout.ms`. */
const retryForMs = 20_000;
const backoffMs = { first: 20, max: 500 } as const;
const retriedErrors: ReadonlySet<ErrorCode> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
]);

/** Passes calls to the coordinator of a share partition, on this broker or another one. Retries while it moves. */
export class StatePersister implements Persister, Disposable {
  readonly #node: BrokerServices;
  readonly #local: ShareCoordinator;
  readonly #channels: BrokerChannels;
  readonly #senders = new Map<number, StateSender>();
  #isDisposed = false;

  constructor(node: BrokerServices, local: ShareCoordinator, channels: BrokerChannels) {
    this.#node = node;
    this.#local = local;
    this.#channels = channels;
  }

  async call(
    operation: StateOperation,
    key: SharePartitionKey,
    state?: Partial<ShareState>,
  ): Promise<ShareState> {
    const { clock, scheduler } = this.#node;
    const deadlineMs = clock.monotonicMs() + retryForMs;
    for (let pauseMs: number = backoffMs.first; !this.#isDisposed; pauseMs *= 2) {
      try {
        return await this.#coordinatorOf(key).call(operation, key, state);
      } catch (error) {
        const isRetried = error instanceof GroupError && retriedErrors.has(error.errorCode);
        if (!isRetried || deadlineMs <= clock.monotonicMs()) throw error;
      }
      await sleep(scheduler, Math.min(pauseMs, backoffMs.max));
    }
    throw shareError('COORDINATOR_NOT_AVAILABLE');
  }

  dispose(): void {
    this.#isDisposed = true;
  }

  #coordinatorOf(key: SharePartitionKey): Persister {
    const { controller, autoTopics, nodeId } = this.#node;
    const topic = topicByName(controller.image, this.#local.topic);
    if (topic === undefined) autoTopics.begin(this.#local.topic);
    const leader =
      topic?.partitions[this.#local.partitionFor(coordinatorKeyOf(key))]?.leader ?? NO_LEADER;
    if (leader === NO_LEADER) throw shareError('COORDINATOR_NOT_AVAILABLE');
    if (leader === nodeId) return this.#local;
    const sender = this.#senders.get(leader) ?? new StateSender(this.#channels.to(leader));
    this.#senders.set(leader, sender);
    return sender;
  }
}
