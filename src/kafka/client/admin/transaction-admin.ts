import { errorNameOf } from '../../protocol/error-codes.ts';
import type { ProducerState } from '../../protocol/schemas/61-describe-producers.ts';
import {
  describeProducersCall,
  describeTransactionsCall,
  listTransactionsCall,
  writeTxnMarkersCall,
} from '../connection/api-calls.ts';
import { BrokerError } from '../connection/client-errors.ts';
import { CoordinatorClient } from '../connection/coordinator-client.ts';
import { groupByTopic, type TopicPartition } from '../connection/topic-partition.ts';
import type { Admin } from './admin.ts';
import { throwIfError } from './response-errors.ts';

export interface TransactionListing {
  readonly coordinatorId: number;
  readonly transactionalId: string;
  readonly producerId: number;
  readonly state: string;
}

export interface TransactionDescription extends TransactionListing {
  readonly producerEpoch: number;
  readonly timeoutMs: number;
  /** -1 if no transaction has begun. */
  readonly startTimeMs: number;
  readonly partitions: readonly TopicPartition[];
}

/** A producer whose state a partition keeps. */
export interface ActiveProducer extends TopicPartition, ProducerState {}

/** A transaction that is open in a partition but unknown to every coordinator. */
export interface HangingTransaction extends TopicPartition {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
}

/** Requests about transactions (KIP-664). Calls reject with a ClientError. */
export class TransactionAdmin {
  readonly #admin: Admin;

  constructor(admin: Admin) {
    this.#admin = admin;
  }

  /**
   * Lists the transactions of all coordinators. Optional filters: producer ids, and open for longer than `durationMs`.
   */
  async list({
    producerIds = [],
    durationMs = -1,
  }: {
    readonly producerIds?: readonly number[];
    readonly durationMs?: number;
  } = {}): Promise<readonly TransactionListing[]> {
    const message = {
      stateFilters: [],
      producerIdFilters: producerIds,
      durationFilter: durationMs,
    };
    const brokers = await this.#admin.brokers();
    const answers = brokers.map(async ({ id: nodeId }) => {
      const listed = await this.#admin.retry('listTransactions', async () => {
        const response = await this.#admin.client.sendTo(nodeId, listTransactionsCall, message);
        throwIfError(response.errorCode);
        return response.transactionStates;
      });
      return listed.map(({ transactionalId, producerId, transactionState }) => ({
        coordinatorId: nodeId,
        transactionalId,
        producerId,
        state: transactionState,
      }));
    });
    return (await Promise.all(answers)).flat();
  }

  async describe(transactionalId: string): Promise<TransactionDescription> {
    const coordinator = new CoordinatorClient(this.#admin.client, 'transaction', transactionalId);
    return await this.#admin.retry('describeTransactions', async () => {
      const message = { transactionalIds: [transactionalId] };
      const response = await coordinator.send(describeTransactionsCall, message);
      const [found] = response.transactionStates;
      if (found === undefined) throw new BrokerError('UNKNOWN_SERVER_ERROR');
      if (errorNameOf(found.errorCode) === 'TRANSACTIONAL_ID_NOT_FOUND') {
        const reason = `DescribeTransactions request for transactionalId \`${transactionalId}\` failed because the ID could not be found`;
        throw new BrokerError('TRANSACTIONAL_ID_NOT_FOUND', reason);
      }
      coordinator.check(found.errorCode);
      const { nodeId } = await coordinator.node();
      return {
        coordinatorId: nodeId,
        transactionalId,
        producerId: found.producerId,
        producerEpoch: found.producerEpoch,
        state: found.transactionState,
        timeoutMs: found.transactionTimeoutMs,
        startTimeMs: found.transactionStartTimeMs,
        partitions: found.topics.flatMap(({ topic, partitions }) =>
          partitions.map((partition) => ({ topic, partition })),
        ),
      };
    });
  }

  /** Returns the producers that the partitions know. Asks the leaders, or the replicas on `brokerId`. */
  async producers(
    partitions: readonly TopicPartition[],
    brokerId?: number,
  ): Promise<readonly ActiveProducer[]> {
    const ask = async (nodeId: number, own: readonly TopicPartition[]) => {
      const topics = groupByTopic(own).map(({ topic, partitions: asked }) => ({
        name: topic,
        partitionIndexes: asked.map(({ partition }) => partition),
      }));
      const response = await this.#admin.client.sendTo(nodeId, describeProducersCall, { topics });
      return response.topics.flatMap(({ name: topic, partitions: answered }) =>
        answered.flatMap(
          ({ partitionIndex: partition, errorCode, errorMessage, activeProducers }) => {
            throwIfError(errorCode, errorMessage);
            return activeProducers.map((producer) => ({ topic, partition, ...producer }));
          },
        ),
      );
    };
    if (brokerId === undefined) {
      return await this.#admin.perLeader('describeProducers', partitions, ask);
    }
    await this.#admin.brokers();
    return await this.#admin.retry('describeProducers', () => ask(brokerId, partitions));
  }

  /** Writes an ABORT marker into the partition, even if the coordinator does not know the transaction. */
  async abort(transaction: HangingTransaction): Promise<void> {
    const { topic, partition, ...end } = transaction;
    const topics = [{ name: topic, partitionIndexes: [partition] }];
    const markers = [{ ...end, transactionResult: false, topics }];
    await this.#admin.perLeader('abortTransaction', [transaction], async (nodeId) => {
      const response = await this.#admin.client.sendTo(nodeId, writeTxnMarkersCall, { markers });
      const errorCode = response.markers[0]?.topics[0]?.partitions[0]?.errorCode ?? -1;
      if (errorCode !== 0) throw new BrokerError(errorNameOf(errorCode));
      return [];
    });
  }
}
