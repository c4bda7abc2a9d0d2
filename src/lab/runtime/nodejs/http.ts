import { Buffer } from 'buffer/';
import EventEmitter from 'events/';
import { Readable, Writable } from 'readable-stream';
import { type HeaderList, HttpError, reasonPhrases } from '../../../base/http/http-message.ts';
import { HttpParser } from '../../../base/http/http-parser.ts';
import { connect, Server as NetServer, type Socket } from './net.ts';

type Done = (error?: Error | null) => void;
type HeaderValue = string | number | readonly string[];
type Callback = (...values: never[]) => void;

/** A request on the server, or a response on the client. */
export class IncomingMessage extends Readable {
  readonly socket: Socket;
  readonly headers: Record<string, string>;
  readonly httpVersion = '1.1';
  method: string | undefined;
  url: string | undefined;
  statusCode: number | undefined;
  statusMessage: string | undefined;

  constructor(socket: Socket, headers: Record<string, string>) {
    super();
    this.socket = socket;
    this.headers = headers;
  }

  override _read(): void {}
}

/** The base of outgoing requests and responses: headers, then a body of known length or in chunks. */
class OutgoingMessage extends Writable {
  headersSent = false;
  readonly #headers = new Map<string, [name: string, value: HeaderValue]>();
  #isChunked = false;

  constructor() {
    // The request is sent, but the response has not arrived yet.
    super({ autoDestroy: false });
  }

  setHeader(name: string, value: HeaderValue): this {
    this.#headers.set(name.toLowerCase(), [name, value]);
    return this;
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase())?.[1];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.#headers.delete(name.toLowerCase());
  }

  setHeaders(headers: Readonly<Record<string, HeaderValue>>): void {
    for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
  }

  /** Returns the first line, which differs between requests and responses. */
  firstLine(): string {
    return '';
  }

  transmit(_bytes: Buffer | string): boolean {
    return true;
  }

  override end(chunk?: unknown, encoding?: unknown, done?: unknown): this {
    // A body that comes in one piece needs no chunks.
    if (!this.headersSent && !this.hasHeader('content-length') && typeof chunk !== 'function') {
      const length =
        chunk === undefined || chunk === null ? 0 : Buffer.from(chunk as string).length;
      this.setHeader('Content-Length', length);
    }
    return super.end(chunk, encoding, done);
  }

  override _write(chunk: Buffer, _encoding: string, done: Done): void {
    this.sendHead();
    if (this.#isChunked) {
      this.transmit(`${chunk.length.toString(16)}\r\n`);
      this.transmit(chunk);
      this.transmit('\r\n');
    } else this.transmit(chunk);
    done();
  }

  override _final(done: Done): void {
    this.sendHead();
    if (this.#isChunked) this.transmit('0\r\n\r\n');
    done();
  }

  flushHeaders(): void {
    this.sendHead();
  }

  sendHead(): void {
    if (this.headersSent) return;
    this.headersSent = true;
    if (!this.hasHeader('content-length') && !this.hasHeader('transfer-encoding')) {
      this.setHeader('Transfer-Encoding', 'chunked');
    }
    this.#isChunked = this.getHeader('transfer-encoding') === 'chunked';
    const lines = [...this.#headers.values()].flatMap(([name, value]) =>
      (Array.isArray(value) ? value : [value]).map((one) => `${name}: ${one}\r\n`),
    );
    this.transmit(`${this.firstLine()}\r\n${lines.join('')}\r\n`);
  }
}

export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  readonly socket: Socket;

  constructor(socket: Socket) {
    super();
    this.socket = socket;
  }

  writeHead(statusCode: number, ...rest: unknown[]): this {
    this.statusCode = statusCode;
    for (const value of rest) {
      if (typeof value === 'string') this.statusMessage = value;
      else if (value) this.setHeaders(value as Record<string, HeaderValue>);
    }
    return this;
  }

  override firstLine(): string {
    const message = this.statusMessage ?? STATUS_CODES[this.statusCode] ?? 'Unknown';
    return `HTTP/1.1 ${this.statusCode} ${message}`;
  }

  override transmit(bytes: Buffer | string): boolean {
    return this.socket.write(bytes);
  }
}

/** `http.Server`: one request after the other on each connection. */
export class Server extends EventEmitter {
  readonly #net = new NetServer();

  constructor(options?: object | Callback, onRequest?: Callback) {
    super();
    const listener = typeof options === 'function' ? (options as Callback) : onRequest;
    if (listener) this.on('request', listener);
    this.#net.on('connection', (socket: Socket) => this.#serve(socket));
    for (const name of ['listening', 'error', 'close']) {
      this.#net.on(name, (...values: unknown[]) => this.emit(name, ...values));
    }
  }

  get listening(): boolean {
    return this.#net.listening;
  }

  listen(...values: unknown[]): this {
    this.#net.listen(...values);
    return this;
  }

  address(): object | null {
    return this.#net.address();
  }

  close(done?: Callback): this {
    this.#net.close(done);
    return this;
  }

  ref(): this {
    this.#net.ref();
    return this;
  }

  unref(): this {
    this.#net.unref();
    return this;
  }

  #serve(socket: Socket): void {
    let request: IncomingMessage | undefined;
    socket.on('error', () => socket.destroy());
    const parser = new HttpParser('request', {
      onHead: ({ firstLine: [method, url], headers: list }) => {
        const headers = toRecord(list);
        request = new IncomingMessage(socket, headers);
        request.method = method;
        request.url = url;
        const response = new ServerResponse(socket);
        const keepsAlive = headers['connection']?.toLowerCase() !== 'close';
        response.setHeader('Date', new Date().toUTCString());
        response.setHeader('Connection', keepsAlive ? 'keep-alive' : 'close');
        response.once('finish', () => {
          if (!keepsAlive) socket.end();
          else read(() => parser.next());
        });
        this.emit('request', request, response);
      },
      onBody: (bytes) => request?.push(Buffer.from(bytes)),
      onEnd: () => request?.push(null),
    });
    const read = (action: () => void) => {
      try {
        action();
      } catch (error) {
        if (!(error instanceof HttpError)) throw error;
        const reason = reasonPhrases[error.status];
        socket.end(`HTTP/1.1 ${error.status} ${reason}\r\nConnection: close\r\n\r\n`);
      }
    };
    socket.on('data', (chunk: Uint8Array) => read(() => parser.take(chunk)));
    socket.once('close', () => request?.destroy());
  }
}

interface RequestOptions {
  hostname?: string;
  host?: string;
  port?: number | string;
  path?: string;
  method?: string;
  headers?: Readonly<Record<string, HeaderValue>>;
  timeout?: number;
}

export class ClientRequest extends OutgoingMessage {
  readonly #options: RequestOptions;
  readonly #socket: Socket;
  readonly method: string;

  constructor(options: RequestOptions, onResponse?: Callback) {
    super();
    this.#options = options;
    this.method = options.method ?? 'GET';
    if (onResponse) this.once('response', onResponse);
    const host = options.hostname ?? options.host ?? 'localhost';
    const port = Number(options.port ?? 80);
    this.setHeader('Host', `${host}:${port}`);
    this.setHeader('Connection', 'close');
    this.setHeaders(options.headers ?? {});
    this.#socket = connect({ host, port });
    this.#socket.on('error', (error: Error) => this.emit('error', error));
    if (options.timeout) this.#socket.setTimeout(options.timeout, () => this.emit('timeout'));
    this.#receive();
  }

  override firstLine(): string {
    return `${this.method} ${this.#options.path ?? '/'} HTTP/1.1`;
  }

  override transmit(bytes: Buffer | string): boolean {
    return this.#socket.write(bytes);
  }

  setTimeout(delayMs: number, done?: Callback): this {
    this.#socket.setTimeout(delayMs, () => this.emit('timeout'));
    if (done) this.once('timeout', done);
    return this;
  }

  override _destroy(error: Error | null, done: Done): void {
    this.#socket.destroy();
    done(error);
  }

  #receive(): void {
    let response: IncomingMessage | undefined;
    const parser = new HttpParser('response', {
      onHead: ({ firstLine: [, status, reason], headers }) => {
        response = new IncomingMessage(this.#socket, toRecord(headers));
        response.statusCode = Number(status);
        response.statusMessage = reason;
        this.emit('response', response);
        return this.method === 'HEAD';
      },
      onBody: (bytes) => response?.push(Buffer.from(bytes)),
      onEnd: () => {
        response?.push(null);
        this.#socket.end();
      },
    });
    this.#socket.on('data', (chunk: Uint8Array) => {
      try {
        parser.take(chunk);
      } catch (error) {
        this.#socket.destroy(error as Error);
      }
    });
    this.#socket.on('end', () => {
      if (!parser.finish())
        this.emit('error', Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
    });
  }
}

export function createServer(options?: object | Callback, onRequest?: Callback): Server {
  return new Server(options, onRequest);
}

export function request(...values: unknown[]): ClientRequest {
  const onResponse = values.find((value) => typeof value === 'function') as Callback | undefined;
  const options: RequestOptions = {};
  for (const value of values) {
    if (typeof value === 'string' || value instanceof URL) Object.assign(options, fromUrl(value));
    else if (typeof value === 'object') Object.assign(options, value);
  }
  return new ClientRequest(options, onResponse);
}

export function get(...values: unknown[]): ClientRequest {
  return request(...values).end();
}

/** Headers as Node gives them: names in lower case, values of one name joined. */
function toRecord(headers: HeaderList): Record<string, string> {
  const record: Record<string, string> = Object.create(null);
  for (const [name, value] of headers) {
    const key = name.toLowerCase();
    record[key] = key in record ? `${record[key]}, ${value}` : value;
  }
  return record;
}

function fromUrl(value: string | URL): RequestOptions {
  const { hostname, port, pathname, search } = new URL(value);
  return { hostname, port: port === '' ? 80 : port, path: pathname + search };
}

export const METHODS = ['DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT'];
export const STATUS_CODES = reasonPhrases;
