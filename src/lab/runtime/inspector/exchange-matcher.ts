import { DecodeError } from '../../../kafka/protocol/errors.ts';
import { correlationIdOf, decodeRequestHeader } from '../../../kafka/protocol/frames.ts';
import { javaProcesses } from '../../../kafka/tools/java-processes.ts';
import type { TapFrame, TappedConnection, TappedEnd } from './tap-messages.ts';

/** A request with its response, or a piece of another protocol. */
export interface Exchange extends Header {
  readonly id: number;
  readonly connection: NamedConnection;
  readonly atMs: number;
  readonly request: TapFrame;
  response: TapFrame | undefined;
}

export interface NamedConnection {
  readonly from: EndName;
  readonly to: EndName;
}

export interface EndName {
  readonly machine: string;
  /** `Kafka 1043`, `TopicCommand 1051`. */
  readonly process: string;
  readonly port: number;
}

export interface ExchangeListener {
  onRequest(exchange: Exchange, ends: TappedConnection): void;
  /** Always follows the `onRequest` of the same exchange. */
  onResponse(exchange: Exchange, response: TapFrame, ends: TappedConnection): void;
  /** Counts frames whose connection or request is unknown. */
  onUnmatched(frames: number): void;
}

interface ConnectionState {
  readonly ends: TappedConnection;
  readonly named: NamedConnection;
  /** Requests without a response, and responses that arrived before their request, by correlation id. */
  readonly requests: Map<number, Exchange>;
  readonly responses: Map<number, TapFrame>;
}

/** The API key of bytes that are no Kafka request. */
export const otherProtocol = -1;
const noHeader: Header = {
  apiKey: otherProtocol,
  apiVersion: 0,
  correlationId: 0,
  clientId: undefined,
};
/** The limit for one connection. Older requests are no longer matched. */
const waitingMax = 500;
/** A response may arrive this long before its request. After that, its request was not kept. */
const responseWaitMs = 2_000;
/** The last frames of this many closed connections are still matched. */
const closedMax = 100;

/**
 * Matches responses with requests. They come from two processes, and the kernel reports their connection, so any of the
 * three may arrive first.
 */
export class ExchangeMatcher {
  readonly #listener: ExchangeListener;
  readonly #connections = new Map<number, ConnectionState>();
  readonly #closed: number[] = [];
  /** Frames whose connection is not known yet. */
  readonly #early: TapFrame[] = [];
  #lastId = 0;

  constructor(listener: ExchangeListener) {
    this.#listener = listener;
  }

  addConnection(ends: TappedConnection): void {
    const named = { from: nameOf(ends.client), to: nameOf(ends.server) };
    this.#connections.set(ends.id, { ends, named, requests: new Map(), responses: new Map() });
    for (const frame of this.#early.splice(0)) this.add(frame);
  }

  /** A new tap reports the open connections again. */
  forgetConnections(): void {
    for (const connection of [...this.#connections.keys()]) this.#forget(connection);
    this.#listener.onUnmatched(this.#early.splice(0).length);
  }

  closeConnection(connection: number): void {
    this.#closed.push(connection);
    for (const oldest of this.#closed.splice(0, this.#closed.length - closedMax))
      this.#forget(oldest);
  }

  add(frame: TapFrame): void {
    const connection = this.#connections.get(frame.connection);
    if (connection === undefined) this.#keepEarly(frame);
    // ZooKeeper's frames begin with their size too, and a small xid would pass for a Produce header.
    else if (connection.named.to.process.startsWith('QuorumPeerMain '))
      this.#addRequest(connection, { ...frame, isOther: true });
    else if (frame.isOther || frame.isFromClient) this.#addRequest(connection, frame);
    else if (frame.bytes.length < 4) this.#listener.onUnmatched(1);
    else this.#addResponse(connection, frame);
  }

  /** Forgets the frames that wait for their match. */
  clear(): void {
    this.#early.length = 0;
    for (const { requests, responses } of this.#connections.values()) {
      requests.clear();
      responses.clear();
    }
  }

  #forget(connection: number): void {
    this.#listener.onUnmatched(this.#connections.get(connection)?.responses.size ?? 0);
    this.#connections.delete(connection);
  }

  #keepEarly(frame: TapFrame): void {
    this.#early.push(frame);
    this.#listener.onUnmatched(this.#early.splice(0, this.#early.length - waitingMax).length);
  }

  #addRequest(connection: ConnectionState, request: TapFrame): void {
    const header = request.isOther ? undefined : headerOf(request);
    const exchange: Exchange = {
      ...(header ?? noHeader),
      id: ++this.#lastId,
      connection: connection.named,
      atMs: request.atMs,
      request,
      response: undefined,
    };
    this.#listener.onRequest(exchange, connection.ends);
    if (header === undefined) return;
    connection.requests.set(header.correlationId, exchange);
    this.#match(connection, header.correlationId);
    dropOldest(connection.requests);
  }

  #addResponse(connection: ConnectionState, response: TapFrame): void {
    const correlationId = correlationIdOf(response.bytes);
    connection.responses.set(correlationId, response);
    this.#match(connection, correlationId);
    this.#listener.onUnmatched(
      dropOldest(connection.responses) + dropStale(connection, response.atMs),
    );
  }

  #match({ requests, responses, ends }: ConnectionState, correlationId: number): void {
    const [exchange, response] = [requests.get(correlationId), responses.get(correlationId)];
    if (exchange === undefined || response === undefined) return;
    requests.delete(correlationId);
    responses.delete(correlationId);
    exchange.response = response;
    this.#listener.onResponse(exchange, response, ends);
  }
}

function dropOldest(waiting: Map<number, unknown>): number {
  const [oldest] = waiting.keys();
  if (oldest === undefined || waiting.size <= waitingMax) return 0;
  waiting.delete(oldest);
  return 1;
}

/** Otherwise large responses would pile up when their requests were not kept. */
function dropStale({ responses }: ConnectionState, nowMs: number): number {
  let dropped = 0;
  for (const [correlationId, { atMs }] of responses) {
    if (nowMs - atMs <= responseWaitMs) break;
    responses.delete(correlationId);
    dropped += 1;
  }
  return dropped;
}

interface Header {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | undefined;
}

/** Undefined for bytes that are no Kafka request. */
function headerOf({ bytes }: TapFrame): Header | undefined {
  try {
    const { apiKey, apiVersion, correlationId, clientId } = decodeRequestHeader(bytes);
    return { apiKey, apiVersion, correlationId, clientId: clientId ?? undefined };
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return undefined;
  }
}

function nameOf({ machine, pid, command, port }: TappedEnd): EndName {
  const [java] = javaProcesses([{ pid, parentPid: 0, command, startedAtMs: 0 }]);
  const program = command[0] ?? '';
  const name = java?.shortName ?? program.slice(program.lastIndexOf('/') + 1);
  return { machine, process: pid === 0 ? name : `${name} ${pid}`, port };
}
