import { randomUUID } from 'node:crypto';
import type { WebSocket } from 'ws';
import type { Connection, SocketAddress } from '../../base/network.ts';
import type { BridgeMessage } from '../runtime/computer-protocol.ts';

/** Firefox allows 200 WebSockets. */
const clientsMax = 180;
const answerMsMax = 10_000;

/** The page that has the lab, with the clients that use it or wait for it. They all end with the page. */
export class PairedPage {
  readonly origin: string;
  readonly #control: WebSocket;
  /** By ticket. Nothing is read from them yet. */
  readonly #waiting = new Map<string, Connection>();
  readonly #joined = new Set<WebSocket>();

  constructor(control: WebSocket, origin: string) {
    this.#control = control;
    this.origin = origin;
    control.once('close', () => this.#dropClients());
  }

  send(message: BridgeMessage): void {
    this.#control.send(JSON.stringify(message));
  }

  /** Asks the page for a WebSocket to the broker. Returns false if there are too many clients. */
  offer(client: Connection, broker: SocketAddress | undefined): boolean {
    if (clientsMax <= this.#waiting.size + this.#joined.size) return false;
    const ticket = randomUUID();
    this.#waiting.set(ticket, client);
    setTimeout(() => this.#waiting.delete(ticket) && client.dispose(), answerMsMax).unref();
    this.send({ type: 'client', ticket, broker });
    return true;
  }

  /** Returns the client that waits with this ticket. A ticket works once. */
  claim(ticket: string, socket: WebSocket): Connection | undefined {
    const client = this.#waiting.get(ticket);
    if (!this.#waiting.delete(ticket)) return undefined;
    this.#joined.add(socket);
    socket.once('close', () => this.#joined.delete(socket));
    return client;
  }

  replace(): void {
    this.#control.close(1000, 'replaced');
    this.#dropClients();
  }

  #dropClients(): void {
    for (const client of this.#waiting.values()) client.dispose();
    this.#waiting.clear();
    for (const socket of this.#joined) socket.terminate();
  }
}
