import type { Clock } from '../../../base/clock.ts';
import type { Disposable } from '../../../base/disposable.ts';
import type { Logger } from '../../../base/logger.ts';
import { type Scheduler, sleep } from '../../../base/scheduler.ts';
import { writeTxnMarkersCall } from '../../client/connection/api-calls.ts';
import type { Controller } from '../../controller/controller.ts';
import { topicByName } from '../../controller/image/metadata-image.ts';
import type { TopicPartition } from '../../coordinator/transaction/transaction.ts';
import type {
  TransactionMarker,
  TransactionMarkerWriter,
} from '../../coordinator/transaction/transaction-ports.ts';
import { byTopic } from '../../coordinator/transaction/transaction-record.ts';
import { type ErrorCode, errorNameOf } from '../../protocol/error-codes.ts';
import type { BrokerChannels } from '../metadata/channel/broker-channels.ts';
import { hasPartition } from '../metadata/metadata-lookup.ts';
import type { MarkerAppender } from './marker-appender.ts';

// Simplified: each transaction's markers are sent separately. Kafka combines several transactions in one request.

export interface MarkerWriterPorts {
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly logger: Logger;
  readonly controller: Controller;
  readonly appender: MarkerAppender;
  readonly nodeId: number;
  readonly channels: BrokerChannels;
}

const retryMinMs = 20;
const retryMaxMs = 1_000;
/** A partition that is still unknown after this time is deleted. Before that, the metadata may only be late. */
const deletedTopicMs = 2_000;
/** Errors that mean that a newer coordinator or producer has fenced this one. */
const fencing: ReadonlySet<ErrorCode> = new Set([
  'INVALID_PRODUCER_EPOCH',
  'TRANSACTION_COORDINATOR_FENCED',
]);
const source = 'kafka.coordinator.transaction.TransactionMarkerChannelManager';

type Answers = ReadonlyMap<TopicPartition, ErrorCode>;

/** Sends transaction markers to the leaders of the partitions (Kafka's `TransactionMarkerChannelManager`). */
export class MarkerWriter implements TransactionMarkerWriter, Disposable {
  readonly #ports: MarkerWriterPorts;

  constructor(ports: MarkerWriterPorts) {
    this.#ports = ports;
  }

  async write(marker: TransactionMarker, signal: AbortSignal): Promise<boolean> {
    const { scheduler, clock } = this.#ports;
    const startedMs = clock.monotonicMs();
    let retryMs = retryMinMs;
    let left = marker.partitions;
    while (!signal.aborted) {
      const answers = await this.#writeOnce(marker, left);
      if ([...answers.values()].some((errorCode) => fencing.has(errorCode))) return false;
      const mayForget = deletedTopicMs <= clock.monotonicMs() - startedMs;
      left = left.filter(
        (each) => answers.get(each) !== 'NONE' && !(mayForget && this.#isDeleted(each)),
      );
      if (left.length === 0) return true;
      await sleep(scheduler, retryMs, signal);
      retryMs = Math.min(2 * retryMs, retryMaxMs);
    }
    return false;
  }

  dispose(): void {
    this.#ports.channels.dispose();
  }

  /** Sends the marker once to each leader. The result has no entry for partitions without a response. */
  async #writeOnce(
    marker: TransactionMarker,
    partitions: readonly TopicPartition[],
  ): Promise<Answers> {
    const byLeader = new Map<number, TopicPartition[]>();
    for (const each of partitions) {
      const leader = this.#leaderOf(each);
      if (leader < 0) continue;
      byLeader.set(leader, [...(byLeader.get(leader) ?? []), each]);
    }
    const answers = new Map<TopicPartition, ErrorCode>();
    const sending = [...byLeader].map(async ([leader, those]) => {
      const answered =
        leader === this.#ports.nodeId
          ? await this.#append(marker, those)
          : await this.#send(leader, marker, those);
      for (const [partition, errorCode] of answered) answers.set(partition, errorCode);
    });
    await Promise.all(sending);
    return answers;
  }

  async #append(marker: TransactionMarker, partitions: readonly TopicPartition[]) {
    const { appender } = this.#ports;
    return await Promise.all(
      partitions.map(async (each) => [each, await appender.append(marker, each)] as const),
    );
  }

  async #send(
    leader: number,
    marker: TransactionMarker,
    partitions: readonly TopicPartition[],
  ): Promise<readonly (readonly [TopicPartition, ErrorCode])[]> {
    const { producerId, producerEpoch, isCommit, coordinatorEpoch } = marker;
    const topics = byTopic(partitions).map(({ topic, partitionIds }) => ({
      name: topic,
      partitionIndexes: partitionIds,
    }));
    const sent = {
      producerId,
      producerEpoch,
      coordinatorEpoch,
      transactionResult: isCommit,
      topics,
    };
    try {
      const response = await this.#ports.channels
        .to(leader)
        .send(writeTxnMarkersCall, { markers: [sent] });
      const answered = response.markers[0]?.topics ?? [];
      return partitions.flatMap((each) => {
        const topic = answered.find(({ name }) => name === each.topic);
        const found = topic?.partitions.find(
          ({ partitionIndex }) => partitionIndex === each.partition,
        );
        return found === undefined ? [] : [[each, errorNameOf(found.errorCode)] as const];
      });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const message = `Markers of producer ${producerId} did not reach broker ${leader}: ${reason}. Trying again.`;
      this.#ports.logger.log('INFO', source, message);
      return [];
    }
  }

  #leaderOf({ topic, partition }: TopicPartition): number {
    return topicByName(this.#ports.controller.image, topic)?.partitions[partition]?.leader ?? -1;
  }

  #isDeleted({ topic, partition }: TopicPartition): boolean {
    return !hasPartition(this.#ports.controller.image, topic, partition);
  }
}
