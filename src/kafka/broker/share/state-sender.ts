import { NetworkError } from '../../../base/network.ts';
import { ClientError } from '../../client/connection/client-errors.ts';
import {
  noShareState,
  type Persister,
  type SharePartitionKey,
  type ShareState,
  type StateOperation,
  shareError,
} from '../../coordinator/share/share-state.ts';
import { errorNameOf } from '../../protocol/error-codes.ts';
import type { NodeChannel } from '../metadata/channel/node-channel.ts';
import { type StateRequest, type StateResponse, stateCalls } from './state-calls.ts';

interface Batch {
  readonly topics: StateRequest['topics'][number][];
  readonly response: Promise<StateResponse>;
}

/**
 * Calls the share coordinator of another broker. A connection serves one request at a time, so the calls that arrive
 * in the meantime are combined: one request for each operation and group.
 */
export class StateSender implements Persister {
  readonly #channel: NodeChannel;
  readonly #waiting = new Map<string, Batch>();
  #lastRequest: Promise<unknown> = Promise.resolve();

  constructor(channel: NodeChannel) {
    this.#channel = channel;
  }

  async call(
    operation: StateOperation,
    { groupId, topicId, partition }: SharePartitionKey,
    state?: Partial<ShareState>,
  ): Promise<ShareState> {
    const { topics, response } = this.#batchFor(operation, groupId);
    const index = topics.push({ topicId, partitions: [{ ...state, partition }] }) - 1;
    const {
      errorCode = -1,
      errorMessage,
      ...result
    } = (await response).results[index]?.partitions[0] ?? {};
    if (errorCode !== 0) throw shareError(errorNameOf(errorCode), errorMessage);
    return { ...noShareState, ...result };
  }

  #batchFor(operation: StateOperation, groupId: string): Batch {
    const key = `${operation} ${groupId}`;
    const known = this.#waiting.get(key);
    if (known !== undefined) return known;
    const topics: Batch['topics'] = [];
    const send = () => {
      this.#waiting.delete(key);
      return this.#send(operation, { groupId, topics });
    };
    const batch = { topics, response: this.#lastRequest.then(send, send) };
    this.#lastRequest = batch.response;
    this.#waiting.set(key, batch);
    return batch;
  }

  async #send(operation: StateOperation, request: StateRequest): Promise<StateResponse> {
    try {
      const response: object = await this.#channel.send(stateCalls[operation], request as object);
      return response as StateResponse;
    } catch (error) {
      if (!(error instanceof ClientError || error instanceof NetworkError)) throw error;
      // The connection may date from before the other broker learned that share groups are on.
      this.#channel.reset();
      throw shareError('COORDINATOR_NOT_AVAILABLE', error.message);
    }
  }
}
