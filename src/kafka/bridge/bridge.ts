import type { Connection } from '../../base/network.ts';
import type { ApiCall } from '../client/connection/api-calls.ts';
import { authenticate } from '../client/connection/authenticate.ts';
import { AuthenticationError } from '../client/connection/client-errors.ts';
import type { ClientPorts } from '../client/connection/client-ports.ts';
import { FrameSplitter } from '../protocol/frame-splitter.ts';
import { decodeResponse, encodeRequest } from '../protocol/frames.ts';
import type { SaslCredentials } from '../protocol/sasl/sasl-client.ts';
import type { MessageInput, MessageOf, MessageSchema } from '../protocol/schema.ts';
import type { BridgeFilter } from './bridge-filter.ts';

const loginBytesMax = 65_536;
const loginMsMax = 10_000;

/**
 * Joins a learner's connection with a broker. The bridge logs in, so the learner's client needs no password. A slow side
 * pauses the other one. When one side closes or breaks a rule, both are closed.
 */
export class Bridge {
  readonly #ports: ClientPorts;
  readonly #learner: Connection;
  readonly #filter: BridgeFilter;
  #broker: Connection | undefined;
  #onResponse: (chunk: Uint8Array) => void = () => undefined;
  #failLogin: ((error: Error) => void) | undefined;
  #isClosed = false;

  /** The learner's requests wait until `open` has logged in. */
  constructor(ports: ClientPorts, learner: Connection, filter: BridgeFilter) {
    this.#ports = ports;
    this.#learner = learner;
    this.#filter = filter;
    learner.start({
      onData: (chunk) =>
        this.#closeOnError(() => {
          if (this.#broker?.write(filter.fromLearner(chunk)) === false) learner.pause();
        }),
      onDrain: () => this.#broker?.resume(),
      onEnd: () => this.close(),
      onClose: () => this.close(),
    });
    learner.pause();
  }

  /** Logs in and then passes bytes on. Rejects with AuthenticationError. */
  async open(broker: Connection, credentials: SaslCredentials): Promise<void> {
    this.#broker = broker;
    if (this.#isClosed) return broker.dispose();
    let isLoggedIn = false;
    broker.start({
      onData: (chunk) => this.#closeOnError(() => this.#onResponse(chunk)),
      onDrain: () => isLoggedIn && this.#learner.resume(),
      onEnd: () => this.close(),
      onClose: () => this.close(),
    });
    const timer = this.#ports.scheduler.after(loginMsMax, () => this.close());
    await this.#logIn(broker, credentials).finally(() => timer.dispose());
    isLoggedIn = true;
    this.#onResponse = (chunk) => {
      if (!this.#learner.write(this.#filter.fromBroker(chunk))) broker.pause();
    };
    this.#learner.resume();
  }

  close(): void {
    this.#isClosed = true;
    this.#failLogin?.(new AuthenticationError('The connection was closed during the login.'));
    this.#learner.dispose();
    this.#broker?.dispose();
  }

  #closeOnError(work: () => void): void {
    try {
      if (!this.#isClosed) work();
    } catch {
      this.close();
    }
  }

  #logIn(broker: Connection, credentials: SaslCredentials): Promise<number> {
    const splitter = new FrameSplitter(loginBytesMax);
    const send = <Q extends MessageSchema, S extends MessageSchema>(
      { request, response, maxVersion: apiVersion }: ApiCall<Q, S>,
      message: MessageInput<Q>,
    ) =>
      new Promise<MessageOf<S>>((resolve, reject) => {
        this.#failLogin = reject;
        this.#onResponse = (chunk) => {
          for (const frame of splitter.push(chunk))
            resolve(decodeResponse(response, apiVersion, frame));
        };
        broker.write(
          encodeRequest(request, { apiVersion, correlationId: 0, clientId: 'classroom' }, message),
        );
      });
    return authenticate({ send }, credentials, this.#ports.random);
  }
}
