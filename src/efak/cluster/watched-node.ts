import { NetworkError, type SocketAddress } from '../../base/network.ts';
import type { ApiCall } from '../../kafka/client/connection/api-calls.ts';
import { BrokerConnection } from '../../kafka/client/connection/broker-connection.ts';
import {
  AuthenticationError,
  ClientError,
  DisconnectedError,
} from '../../kafka/client/connection/client-errors.ts';
import { type ClientPorts, loggerOf } from '../../kafka/client/connection/client-ports.ts';
import {
  type ConnectionSecurity,
  plaintext,
} from '../../kafka/client/connection/connection-security.ts';
import { DecodeError } from '../../kafka/protocol/errors.ts';
import { FrameError } from '../../kafka/protocol/frame-splitter.ts';
import type { MessageInput, MessageOf, MessageSchema } from '../../kafka/protocol/schema.ts';
import type { NodeKind, WatchTarget } from './cluster-report.ts';

const requestTimeoutMs = 1_500;
const metadataApiKey = 3;
const describeQuorumApiKey = 55;
/** How long to wait before the next attempt if the listener is not a Kafka node. */
const otherBackoffMs = 10_000;
const refusedBackoffMs = 200;

/** A listener of a machine and the connection to it. Reconnects after the connection breaks. */
export class WatchedNode {
  readonly target: WatchTarget;
  kind: NodeKind | undefined;
  /** Called when an open connection breaks, for example because the process was killed. */
  onLost: (() => void) | undefined;
  readonly #ports: ClientPorts;
  readonly #security: ConnectionSecurity;
  #connection: BrokerConnection | undefined;
  #connecting: Promise<BrokerConnection | undefined> | undefined;
  #refusal: string | undefined;
  #turnAways = 0;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  #isDisposed = false;

  constructor(ports: ClientPorts, target: WatchTarget, security = plaintext) {
    this.#ports = ports;
    this.#security = security;
    this.target = target;
  }

  get isAnswering(): boolean {
    return this.#connection !== undefined;
  }

  /** Why the last login or TLS handshake failed. Undefined once there is a connection. */
  get refusal(): string | undefined {
    return this.#refusal;
  }

  /** Connects if necessary. Returns true if there is a connection. */
  async reach(): Promise<boolean> {
    return (await this.#open()) !== undefined;
  }

  /**
   * Returns the highest version of an API that both sides support. Undefined without a connection
   * or a common version.
   */
  versionOf<Q extends MessageSchema, S extends MessageSchema>(
    call: ApiCall<Q, S>,
  ): number | undefined {
    return this.#connection?.tryVersionOf(call);
  }

  /**
   * Sends a request. Returns undefined if there is no connection, no common version or no response
   * in time.
   */
  async ask<Q extends MessageSchema, S extends MessageSchema>(
    call: ApiCall<Q, S>,
    message: MessageInput<Q>,
  ): Promise<MessageOf<S> | undefined> {
    const connection = await this.#open();
    if (connection?.tryVersionOf(call) === undefined) return undefined;
    try {
      return await connection.send(call, message);
    } catch (error) {
      if (!isOfThePeer(error)) throw error;
      return undefined;
    }
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#connection?.dispose();
  }

  #open(): Promise<BrokerConnection | undefined> {
    if (this.#connection !== undefined) return Promise.resolve(this.#connection);
    if (this.#ports.clock.monotonicMs() < this.#notBeforeMs) return Promise.resolve(undefined);
    this.#connecting ??= this.#connect().finally(() => {
      this.#connecting = undefined;
    });
    return this.#connecting;
  }

  async #connect(): Promise<BrokerConnection | undefined> {
    const { machine, port } = this.target;
    const options = {
      address: { host: machine, port },
      clientId: 'cluster-panel',
      requestTimeoutMs,
      setupTimeoutMs: requestTimeoutMs,
      security: this.#security,
      turnAways: this.#turnAways,
    };
    try {
      const connection = await BrokerConnection.open(this.#ports, options);
      if (this.#isDisposed) connection.dispose();
      this.kind = kindOf(connection);
      this.#refusal = undefined;
      this.#connection = connection;
      connection.onClosed(() => this.#lose());
      return connection;
    } catch (error) {
      if (!isOfThePeer(error)) throw error;
      if (!(error instanceof AuthenticationError)) this.#turnAways = 0;
      const isCutOff = error instanceof DisconnectedError && this.#security.tls !== undefined;
      if (error instanceof AuthenticationError || isCutOff)
        this.#logRefusal(error, options.address);
      else this.#refusal = undefined;
      if (!(error instanceof NetworkError) && this.kind === undefined) this.kind = 'other';
      const backoffMs = this.kind === 'other' ? otherBackoffMs : refusedBackoffMs;
      this.#notBeforeMs = this.#ports.clock.monotonicMs() + backoffMs;
      return undefined;
    }
  }

  /** Logs a failed login or TLS handshake once, and not for each attempt. */
  #logRefusal({ message }: Error, { host, port }: SocketAddress): void {
    if (message === this.#refusal) return;
    this.#refusal = message;
    const text = `Connection to ${host}:${port} failed authentication due to: ${message}`;
    loggerOf(this.#ports).log('ERROR', 'efak.ClusterCollector', text);
  }

  #lose(): void {
    this.#turnAways = this.#connection?.turnAways ?? 0;
    this.#connection = undefined;
    if (!this.#isDisposed) this.onLost?.();
  }
}

/** Tells brokers and controllers apart by the APIs that they support, as clients do. */
function kindOf({ versions }: BrokerConnection): NodeKind {
  if (versions.has(metadataApiKey)) return 'broker';
  return versions.has(describeQuorumApiKey) ? 'controller' : 'other';
}

function isOfThePeer(error: unknown): boolean {
  return (
    error instanceof NetworkError ||
    error instanceof ClientError ||
    error instanceof DecodeError ||
    error instanceof FrameError
  );
}
