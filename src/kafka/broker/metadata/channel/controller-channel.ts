import type { Disposable } from '../../../../base/disposable.ts';
import { NetworkError, type SocketAddress } from '../../../../base/network.ts';
import { sleep } from '../../../../base/scheduler.ts';
import {
  DisconnectedError,
  TimeoutError,
  UnsupportedVersionError,
} from '../../../client/connection/client-errors.ts';
import type { ClientPorts } from '../../../client/connection/client-ports.ts';
import type { ConnectionSecurity } from '../../../client/connection/connection-security.ts';
import { ControllerError } from '../../../controller/controller.ts';
import type { LeaderAndEpoch } from '../../../raft/raft-listener.ts';
import { NodeChannel } from './node-channel.ts';

export interface ControllerChannelOptions {
  readonly nodeId: number;
  readonly clientId: string;
  /** Returns the leader of the metadata quorum, as far as this node knows. */
  readonly leader: () => LeaderAndEpoch;
  /** Returns the address of a voter's controller listener. */
  readonly addressOf: (nodeId: number) => SocketAddress | undefined;
  /** The timeout of a single request. `ask` may send several. */
  readonly requestTimeoutMs: number;
  readonly securityOf: (nodeId: number) => ConnectionSecurity;
}

/** A request to the active controller. Both methods reject with ControllerError NOT_CONTROLLER to request a retry. */
export interface ControllerRequest<R> {
  /** Kafka's name of the API, for messages. */
  readonly name: string;
  /** Handles the request on this node, if it is the active controller. */
  local(): Promise<R>;
  remote(channel: NodeChannel, timeoutMs: number): Promise<R>;
}

/** The pause between retries, and between checks for a new leader while a request is pending. */
const retryMs = 50;

/**
 * Sends requests to the active controller, on this node or another one (`NodeToControllerChannelManager`). Retries
 * after a lost connection, NOT_CONTROLLER or a change of leader, until the request times out. As in Kafka, a request
 * may be executed twice if its response was lost.
 */
export class ControllerChannel implements Disposable {
  readonly #ports: ClientPorts;
  readonly #options: ControllerChannelOptions;
  readonly #channels = new Map<number, NodeChannel>();
  #isDisposed = false;

  constructor(ports: ClientPorts, options: ControllerChannelOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  /** Rejects with ControllerError: REQUEST_TIMED_OUT, UNSUPPORTED_VERSION, or an error of the controller. */
  async ask<R>(request: ControllerRequest<R>, timeoutMs: number): Promise<R> {
    const { clock, scheduler } = this.#ports;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    for (;;) {
      if (this.#isDisposed)
        throw new ControllerError('NOT_CONTROLLER', 'The node is shutting down.');
      const answer = await this.#attempt(request, deadlineMs);
      if (answer !== undefined) return answer.value;
      if (deadlineMs <= clock.monotonicMs()) {
        const message = `The request ${request.name} was not able to be sent to the active controller before its timeout.`;
        throw new ControllerError('REQUEST_TIMED_OUT', message);
      }
      await sleep(scheduler, retryMs);
    }
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const channel of this.#channels.values()) channel.dispose();
    this.#channels.clear();
  }

  /** Sends the request once. Returns undefined if it must be retried. */
  async #attempt<R>(
    request: ControllerRequest<R>,
    deadlineMs: number,
  ): Promise<{ readonly value: R } | undefined> {
    const { leaderId } = this.#options.leader();
    if (leaderId === undefined) return undefined;
    try {
      if (leaderId === this.#options.nodeId) return { value: await request.local() };
      return { value: await this.#remote(leaderId, request, deadlineMs) };
    } catch (error) {
      if (isWorthAnotherTry(error)) return undefined;
      throw error instanceof UnsupportedVersionError ? unsupported(error) : error;
    }
  }

  /**
   * Sends the request to the leader. Rejects when there is a new leader, because a partitioned one may never respond.
   */
  #remote<R>(leaderId: number, request: ControllerRequest<R>, deadlineMs: number): Promise<R> {
    const { clock } = this.#ports;
    const remainingMs = Math.max(1, deadlineMs - clock.monotonicMs());
    const timeoutMs = Math.min(this.#options.requestTimeoutMs, remainingMs);
    return new Promise((resolve, reject) => {
      const watch = this.#untilLeaderChanges(leaderId, () => {
        this.#channels.get(leaderId)?.reset();
        reject(new DisconnectedError(`node ${leaderId} is no longer the leader of the quorum`));
      });
      request
        .remote(this.#channelTo(leaderId), timeoutMs)
        .finally(() => watch.dispose())
        .then(resolve, reject);
    });
  }

  #untilLeaderChanges(leaderId: number, callback: () => void): Disposable {
    const { scheduler } = this.#ports;
    const look = () => {
      if (this.#options.leader().leaderId === leaderId && !this.#isDisposed) {
        timer = scheduler.after(retryMs, look);
      } else callback();
    };
    let timer = scheduler.after(retryMs, look);
    return { dispose: () => timer.dispose() };
  }

  #channelTo(nodeId: number): NodeChannel {
    const known = this.#channels.get(nodeId);
    if (known !== undefined) return known;
    const { addressOf, clientId, requestTimeoutMs, securityOf } = this.#options;
    const channel = new NodeChannel(this.#ports, {
      address: () => addressOf(nodeId),
      clientId,
      requestTimeoutMs,
      security: securityOf(nodeId),
    });
    this.#channels.set(nodeId, channel);
    return channel;
  }
}

function unsupported({ message }: UnsupportedVersionError): ControllerError {
  return new ControllerError('UNSUPPORTED_VERSION', message);
}

function isWorthAnotherTry(error: unknown): boolean {
  if (error instanceof ControllerError) return error.errorCode === 'NOT_CONTROLLER';
  return (
    error instanceof NetworkError ||
    error instanceof DisconnectedError ||
    error instanceof TimeoutError
  );
}
