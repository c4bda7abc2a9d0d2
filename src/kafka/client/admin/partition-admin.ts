import { errorNameOf } from '../../protocol/error-codes.ts';
import {
  alterPartitionReassignmentsCall,
  alterReplicaLogDirsCall,
  electLeadersCall,
  listPartitionReassignmentsCall,
} from '../connection/api-calls.ts';
import { BrokerError } from '../connection/client-errors.ts';
import { groupByTopic, type TopicPartition } from '../connection/topic-partition.ts';
import type { Admin } from './admin.ts';
import { throwIfError } from './response-errors.ts';

/** An ongoing reassignment. `replicas` holds all current replicas, with those being added or removed. */
export interface OngoingReassignment extends TopicPartition {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface ElectionOutcome extends TopicPartition {
  readonly error: BrokerError | undefined;
}

export interface PartitionFailure extends TopicPartition {
  readonly error: BrokerError;
}

/** Kafka's `ElectionType`, with the codes on the wire. */
export const electionTypes = { PREFERRED: 0, UNCLEAN: 1 } as const;
export type ElectionType = keyof typeof electionTypes;

export interface ReplicaPlace extends TopicPartition {
  readonly brokerId: number;
}

/** Requests about replicas and leaders of partitions. Calls reject with a ClientError. */
export class PartitionAdmin {
  readonly #admin: Admin;

  constructor(admin: Admin) {
    this.#admin = admin;
  }

  /** Lists ongoing reassignments, of the given partitions or of all. */
  async listReassignments(
    partitions: readonly TopicPartition[] | null = null,
  ): Promise<readonly OngoingReassignment[]> {
    const topics =
      partitions === null
        ? null
        : groupByTopic(partitions).map(({ topic, partitions: own }) => ({
            name: topic,
            partitionIndexes: own.map(({ partition }) => partition),
          }));
    const message = { topics, timeoutMs: this.#timeoutMs };
    const name = 'listPartitionReassignments';
    const response = await this.#admin.call(name, listPartitionReassignmentsCall, message);
    throwIfError(response.errorCode, response.errorMessage);
    return response.topics.flatMap((topic) =>
      topic.partitions.map((each) => ({
        topic: topic.name,
        partition: each.partitionIndex,
        replicas: each.replicas,
        adding: each.addingReplicas,
        removing: each.removingReplicas,
      })),
    );
  }

  /** Starts reassignments. Null as `replicas` cancels the ongoing one. Returns the failures. */
  async alterReassignments(
    wanted: readonly (TopicPartition & { readonly replicas: readonly number[] | null })[],
  ): Promise<readonly PartitionFailure[]> {
    const topics = groupByTopic(wanted).map(({ topic, partitions }) => ({
      name: topic,
      partitions: partitions.map(({ partition, replicas }) => ({
        partitionIndex: partition,
        replicas,
      })),
    }));
    const message = { topics, timeoutMs: this.#timeoutMs };
    const name = 'alterPartitionReassignments';
    const response = await this.#admin.call(name, alterPartitionReassignmentsCall, message);
    throwIfError(response.errorCode, response.errorMessage);
    return response.responses.flatMap((topic) =>
      topic.partitions.flatMap((each) => {
        const error = errorOf(each.errorCode, each.errorMessage);
        const place = { topic: topic.name, partition: each.partitionIndex };
        return error === undefined ? [] : [{ ...place, error }];
      }),
    );
  }

  /**
   * Elects leaders of the given partitions. Null means all; the result then omits partitions that needed no election.
   */
  async electLeaders(
    type: ElectionType,
    partitions: readonly TopicPartition[] | null,
  ): Promise<readonly ElectionOutcome[]> {
    const topicPartitions =
      partitions === null
        ? null
        : groupByTopic(partitions).map(({ topic, partitions: own }) => ({
            topic,
            partitions: own.map(({ partition }) => partition),
          }));
    const message = {
      electionType: electionTypes[type],
      topicPartitions,
      timeoutMs: this.#timeoutMs,
    };
    const response = await this.#admin.call('electLeaders', electLeadersCall, message);
    throwIfError(response.errorCode);
    return response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
      partitionResult.map(({ partitionId, errorCode, errorMessage }) => ({
        topic,
        partition: partitionId,
        error: errorOf(errorCode, errorMessage),
      })),
    );
  }

  /** Moves a broker's replicas to other log directories of this broker. Returns the failures. */
  async alterLogDirs(
    brokerId: number,
    wanted: readonly (TopicPartition & { readonly path: string })[],
  ): Promise<readonly PartitionFailure[]> {
    const dirs = [...new Set(wanted.map(({ path }) => path))].map((path) => ({
      path,
      topics: groupByTopic(wanted.filter((each) => each.path === path)).map((own) => ({
        name: own.topic,
        partitions: own.partitions.map(({ partition }) => partition),
      })),
    }));
    const target = { nodeId: brokerId, call: alterReplicaLogDirsCall };
    const response = await this.#admin.callBroker('alterReplicaLogDirs', target, { dirs });
    return response.results.flatMap(({ topicName, partitions }) =>
      partitions.flatMap(({ partitionIndex, errorCode }) => {
        const error = errorOf(errorCode, null);
        const place = { topic: topicName, partition: partitionIndex };
        return error === undefined ? [] : [{ ...place, error }];
      }),
    );
  }

  get #timeoutMs(): number {
    return this.#admin.client.config.requestTimeoutMs;
  }
}

function errorOf(errorCode: number, message: string | null): BrokerError | undefined {
  return errorCode === 0 ? undefined : new BrokerError(errorNameOf(errorCode), message);
}
