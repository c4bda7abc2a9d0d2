import type { Scheduler } from '../../../base/scheduler.ts';

/** Keeps the data of this turn until the outbox sends it. */
export interface Outgoing {
  sendPending(): void;
}

/**
 * Sends data together, because one message costs as much as copying 30 KB: that of files at the end of the turn, and
 * that of connections when the running code returns, because a peer waits for it. Files go before connections. So
 * another process never hears about a write that the kernel does not have.
 */
export class Outbox {
  readonly #scheduler: Scheduler;
  readonly #onReceive: () => void;
  #files = new Set<Outgoing>();
  #connections = new Set<Outgoing>();
  #isScheduled = false;
  #isReceiving = false;

  constructor(scheduler: Scheduler, onReceive: () => void = () => {}) {
    this.#onReceive = onReceive;
    this.#scheduler = scheduler;
  }

  addFile(file: Outgoing): void {
    this.#files.add(file);
    this.#schedule();
  }

  addConnection(connection: Outgoing): void {
    if (this.#connections.size === 0 && !this.#isReceiving) queueMicrotask(() => this.send());
    this.#connections.add(connection);
  }

  /** Called before the process sends anything else. */
  sendFiles(): void {
    if (this.#files.size === 0) return;
    const files = this.#files;
    this.#files = new Set();
    for (const file of files) file.sendPending();
  }

  send(): void {
    this.sendFiles();
    if (this.#connections.size === 0) return;
    const connections = this.#connections;
    this.#connections = new Set();
    for (const connection of connections) connection.sendPending();
  }

  /**
   * Runs `receive` and sends its data right after it. A peer with several open requests gets the first response while
   * this process works on the others.
   */
  sendSoonAfter(receive: () => void): void {
    this.#onReceive();
    this.#isReceiving = true;
    try {
      receive();
    } finally {
      queueMicrotask(() => {
        this.#isReceiving = false;
        this.send();
      });
    }
  }

  #schedule(): void {
    if (this.#isScheduled || this.#isReceiving) return;
    this.#isScheduled = true;
    this.#scheduler.soon(() => {
      this.#isScheduled = false;
      this.send();
    });
  }
}
