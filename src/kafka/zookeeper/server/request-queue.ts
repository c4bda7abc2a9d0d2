import type { Disposable } from '../../../base/disposable.ts';
import type { Connection } from '../../../base/network.ts';
import type { Scheduler } from '../../../base/scheduler.ts';
import { ByteReader } from '../../protocol/byte-reader.ts';
import { joinChunks } from '../../protocol/byte-writer.ts';
import { DecodeError } from '../../protocol/errors.ts';
import { FrameError, FrameSplitter } from '../../protocol/frame-splitter.ts';
import { REQUEST_BYTES_MAX, sendFrame } from '../wire/frames.ts';
import { textOf, utf8 } from '../wire/jute.ts';

interface RequestHandler {
  /** Returns the response to a four-letter word. */
  onWord(word: string): string;
  /** Handles a request. The next one waits for `next`. May throw DecodeError. */
  onRequest(frame: ByteReader): void;
  /** Called once. `problem` is set if the client has broken the protocol. */
  onClose(problem?: string): void;
}

/** The connection stops reading while this many requests wait. */
const QUEUED_MAX = 16;
/** A client that does not read its events is disconnected at this backlog. */
const UNSENT_BYTES_MAX = 16 * 1024 * 1024;
/** How long a client may take to send its first request, or to close after the last reply. */
const IDLE_MS_MAX = 10_000;

/** The socket of a client. It passes on one request at a time, so that replies keep the order of the requests. */
export class RequestQueue {
  readonly #socket: Connection;
  readonly #scheduler: Scheduler;
  readonly #handler: RequestHandler;
  readonly #splitter = new FrameSplitter(REQUEST_BYTES_MAX);
  readonly #frames: Uint8Array[] = [];
  /** The first bytes, until there are enough to recognize a four-letter word. */
  #start: Uint8Array | undefined = new Uint8Array();
  #timer: Disposable;
  #isHandling = false;
  #isWorking = false;
  #isFull = false;
  #isClosed = false;

  constructor(socket: Connection, scheduler: Scheduler, handler: RequestHandler) {
    this.#socket = socket;
    this.#scheduler = scheduler;
    this.#handler = handler;
    this.#timer = scheduler.after(IDLE_MS_MAX, () => socket.dispose());
    socket.start({
      onData: (chunk) => this.#guard(() => this.#receive(chunk)),
      onDrain: () => {
        this.#isFull = false;
        this.#work();
      },
      onEnd: () => this.close(),
      onClose: () => {
        this.close();
        this.#timer.dispose();
      },
    });
  }

  /** The number of requests without a reply. */
  get length(): number {
    return this.#frames.length + (this.#isHandling ? 1 : 0);
  }

  send(...parts: readonly Uint8Array[]): void {
    if (UNSENT_BYTES_MAX < this.#socket.bufferedBytes) this.close('The client does not read');
    if (!this.#isClosed) this.#isFull = !sendFrame(this.#socket, ...parts);
  }

  /** Ends the current request. */
  next(): void {
    this.#isHandling = false;
    this.#work();
  }

  /** Closes the connection. The client still gets all replies that were sent. */
  close(problem?: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#frames.length = 0;
    this.#timer.dispose();
    this.#timer = this.#scheduler.after(IDLE_MS_MAX, () => this.#socket.dispose());
    this.#socket.resume();
    this.#socket.end();
    this.#handler.onClose(problem);
  }

  #receive(chunk: Uint8Array): void {
    if (this.#isClosed) return;
    const bytes = this.#start === undefined ? chunk : joinChunks([this.#start, chunk]);
    if (this.#start !== undefined) {
      this.#start = bytes;
      if (bytes.byteLength < 4) return;
      this.#start = undefined;
      const word = textOf(bytes.subarray(0, 4));
      if (/^[a-z]{4}$/.test(word)) {
        this.#socket.write([utf8(this.#handler.onWord(word))]);
        this.close();
        return;
      }
    }
    for (const frame of this.#splitter.push(bytes)) this.#frames.push(frame);
    this.#work();
  }

  #work(): void {
    if (this.#isWorking) return;
    this.#isWorking = true;
    while (!this.#isHandling && !this.#isFull) {
      const frame = this.#frames.shift();
      if (frame === undefined) break;
      this.#timer.dispose();
      this.#isHandling = true;
      this.#guard(() => this.#handler.onRequest(new ByteReader(frame)));
    }
    this.#isWorking = false;
    if (QUEUED_MAX <= this.#frames.length) this.#socket.pause();
    else this.#socket.resume();
  }

  #guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      if (!(error instanceof FrameError || error instanceof DecodeError)) throw error;
      this.close(error.message);
    }
  }
}
