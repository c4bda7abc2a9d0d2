import type { Clock } from '../clock.ts';
import type { Disposable } from '../disposable.ts';
import type { Connection, SocketAddress } from '../network.ts';
import type { Scheduler } from '../scheduler.ts';
import { HttpError, type HttpHead, type HttpLimits, reasonPhrases } from './http-message.ts';
import { HttpParser } from './http-parser.ts';
import { toRequest } from './to-request.ts';

/** Handles one request, like the `fetch` handlers of Hono and others. `peer` is the client's address. */
export type HttpHandler = (request: Request, peer: SocketAddress) => Response | Promise<Response>;

export interface ServerConnectionSettings {
  readonly scheduler: Scheduler;
  readonly clock: Clock;
  readonly handler: HttpHandler;
  readonly onError: (error: unknown) => void;
  readonly limits: HttpLimits;
  readonly requestTimeoutMs: number;
}

const encoder = new TextEncoder();
const lastChunk = '0\r\n\r\n';
/** Limit for bytes that are read while a request is being handled. */
const readAheadBytesMax = 65_536;

/** A client's connection to the server. Handles one request after the other and responds in the same order. */
export class ServerConnection implements Disposable {
  readonly #connection: Connection;
  readonly #settings: ServerConnectionSettings;
  readonly #onClosed: () => void;
  readonly #parser: HttpParser;
  readonly #drains: (() => void)[] = [];
  #head: HttpHead | undefined;
  #body: Uint8Array[] = [];
  #reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
  #timer: Disposable | undefined;
  #isLast = false;
  #isBusy = false;
  #isClosed = false;

  constructor(connection: Connection, settings: ServerConnectionSettings, onClosed: () => void) {
    this.#connection = connection;
    this.#settings = settings;
    this.#onClosed = onClosed;
    this.#parser = new HttpParser(
      'request',
      {
        onHead: (head) => this.#begin(head),
        onBody: (part) => this.#body.push(part),
        onEnd: () => void this.#respond(),
      },
      settings.limits,
    );
    connection.start({
      onData: (chunk) => this.#take(() => this.#parser.take(chunk)),
      onDrain: () => this.#wake(),
      onEnd: () => this.finish(),
      onClose: () => this.#closed(),
    });
    this.#limitTime();
  }

  /** Responds with an error and closes the connection. */
  refuse(status: number, message = ''): void {
    this.#isLast = true;
    const bodyBytes = new TextEncoder().encode(message).length;
    this.#writeHead(status, [['content-length', String(bodyBytes)]]);
    this.#write(message);
    this.#end();
  }

  /** Closes the connection after the current response, or at once if there is none. */
  finish(): void {
    this.#isLast = true;
    if (!this.#isBusy) this.#end();
  }

  dispose(): void {
    this.#connection.dispose();
    this.#closed();
  }

  #take(read: () => void): void {
    try {
      read();
      if (this.#isBusy && readAheadBytesMax < this.#parser.heldBytes) this.#connection.pause();
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      this.refuse(error.status, `${error.message}\n`);
    }
  }

  #begin(head: HttpHead): void {
    this.#head = head;
    this.#body = [];
    if (head.headers.some(([name, value]) => /^expect$/i.test(name) && /^100-/.test(value))) {
      this.#write('HTTP/1.1 100 Continue\r\n\r\n');
    }
  }

  async #respond(): Promise<void> {
    this.#isBusy = true;
    this.#timer?.dispose();
    const { handler, onError } = this.#settings;
    const head = this.#head;
    if (head === undefined) return;
    try {
      const request = toRequest(head, this.#body);
      this.#isLast ||= !keepsAlive(head);
      const response = await handler(request, this.#connection.remote);
      if (!this.#isClosed) await this.#send(response, head);
    } catch (error) {
      if (this.#isClosed) return;
      if (error instanceof HttpError) return this.refuse(error.status, `${error.message}\n`);
      onError(error);
      // After the headers are sent, the only way to report an error is to close the connection.
      return this.#reader === undefined
        ? this.refuse(500, 'Internal Server Error\n')
        : this.dispose();
    }
    this.#isBusy = false;
    if (this.#isLast) return this.#end();
    this.#limitTime();
    this.#connection.resume();
    this.#take(() => this.#parser.next());
  }

  async #send(response: Response, head: HttpHead): Promise<void> {
    const [method, , version] = head.firstLine;
    const isOld = version === 'HTTP/1.0';
    const hasBody = response.body !== null && method !== 'HEAD';
    const headers = [...response.headers].filter(([name]) => name !== 'transfer-encoding');
    const isSized = response.headers.has('content-length');
    const isChunked = hasBody && !isSized && !isOld;
    if (response.body === null && !isSized && response.status !== 204 && response.status !== 304) {
      headers.push(['content-length', '0']);
    }
    if (isChunked) headers.push(['transfer-encoding', 'chunked']);
    this.#isLast ||= hasBody && !isSized && isOld;
    this.#writeHead(response.status, headers);
    if (response.body === null) return;
    const reader = response.body.getReader();
    this.#reader = reader;
    if (hasBody) await this.#copy(reader, isChunked);
    else await reader.cancel();
    this.#reader = undefined;
  }

  async #copy(reader: ReadableStreamDefaultReader<Uint8Array>, isChunked: boolean): Promise<void> {
    for (;;) {
      const { done, value } = await reader.read();
      if (done || this.#isClosed) break;
      if (value.length === 0) continue;
      const size = encoder.encode(`${value.length.toString(16)}\r\n`);
      const chunks = isChunked ? [size, value.slice(), encoder.encode('\r\n')] : [value.slice()];
      if (!this.#connection.write(chunks)) {
        await new Promise<void>((resolve) => this.#drains.push(resolve));
      }
    }
    if (isChunked) this.#write(lastChunk);
  }

  #writeHead(status: number, headers: readonly (readonly [string, string])[]): void {
    const lines = [
      `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ''}`,
      `date: ${new Date(this.#settings.clock.nowMs()).toUTCString()}`,
      // Values cannot inject other headers, because `Headers` refuses line breaks.
      ...headers.map(([name, value]) => `${name}: ${value}`),
      `connection: ${this.#isLast ? 'close' : 'keep-alive'}`,
    ];
    this.#write(`${lines.join('\r\n')}\r\n\r\n`);
  }

  #write(text: string): void {
    if (!this.#isClosed) this.#connection.write([encoder.encode(text)]);
  }

  #limitTime(): void {
    this.#timer?.dispose();
    this.#timer = this.#settings.scheduler.after(this.#settings.requestTimeoutMs, () => {
      if (this.#parser.isBetweenMessages) this.#end();
      else this.refuse(408);
    });
  }

  /**
   * Closes our side after all data is sent. If the client does not close its side, the connection is dropped after a
   * second.
   */
  #end(): void {
    this.#timer?.dispose();
    this.#connection.end();
    this.#timer = this.#settings.scheduler.after(1_000, () => this.dispose());
  }

  #closed(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer?.dispose();
    this.#wake();
    void this.#reader?.cancel().catch(() => undefined);
    this.#onClosed();
  }

  #wake(): void {
    for (const resume of this.#drains.splice(0)) resume();
  }
}

function keepsAlive({ firstLine: [, , version], headers }: HttpHead): boolean {
  const wish = headers.find(([name]) => /^connection$/i.test(name))?.[1].toLowerCase() ?? '';
  return version === 'HTTP/1.0' ? wish.includes('keep-alive') : !wish.includes('close');
}
