import type { RaftResponse } from '../quorum/raft-messages.ts';

/** Limit of open requests from other replicas and administrators. */
const REQUESTS_MAX = 1000;

/** Open requests, each waiting for its response effect. */
export class RaftResponders {
  readonly #waiting = new Map<number, (response: RaftResponse) => void>();
  #lastRequestId = 0;

  get isFull(): boolean {
    return REQUESTS_MAX <= this.#waiting.size;
  }

  /** Registers a request and returns its id. The promise resolves when `respond` is called with this id. */
  open(): { readonly requestId: number; readonly response: Promise<RaftResponse> } {
    this.#lastRequestId++;
    const requestId = this.#lastRequestId;
    const response = new Promise<RaftResponse>((resolve) => {
      this.#waiting.set(requestId, resolve);
    });
    return { requestId, response };
  }

  respond(requestId: number, response: RaftResponse): void {
    this.#waiting.get(requestId)?.(response);
    this.#waiting.delete(requestId);
  }

  respondToAll(response: RaftResponse): void {
    for (const requestId of [...this.#waiting.keys()]) this.respond(requestId, response);
  }
}
