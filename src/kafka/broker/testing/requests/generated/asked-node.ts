import { type ApiSpec, apis, type ListenerKind } from '../../../../protocol/api.ts';
import { type Message, pruneToVersion } from '../../../../protocol/testing/sample-requests.ts';
import { type WireClient, WireClosedError } from '../../../../protocol/testing/wire-client.ts';
import { lastVersionOf } from '../request-table.ts';

/** A combined broker and controller that gets the requests, ours or Apache's. */
export interface NodeAccess {
  /** True if the node has only the versions of Kafka 3.8.0. */
  readonly isApache: boolean;
  readonly controllerPort: number;
  readonly logDir: string;
  nowMs(): number;
  connect(listener: ListenerKind): Promise<WireClient>;
  /** Waits for a promise. On a virtual host, this advances time. Rejects if it takes too long. */
  run<T>(work: Promise<T>): Promise<T>;
  /** Waits for about a millisecond. */
  pause(): Promise<void>;
}

export interface Target {
  readonly api: string;
  readonly version: number;
  readonly listener: ListenerKind;
}

export type Reply = Message | 'closes the connection' | 'no response';

export class AskedNodeError extends Error {
  override readonly name = 'AskedNodeError';
}

const pausesMax = 20_000;

export function apiNamed(name: string): ApiSpec {
  const api = apis.find((each) => each.name === name);
  if (api === undefined) throw new TypeError(`there is no API ${name}`);
  return api;
}

/** Returns the structs at a path such as `topics.partitions`. */
export function structsAt(reply: Reply, path: string): Message[] {
  if (typeof reply === 'string') return [];
  const inner = (all: Message[], name: string) =>
    all.flatMap((one) => (one[name] ?? []) as Message[]);
  return path.split('.').reduce(inner, [reply]);
}

/** The connections to a node. */
export class AskedNode {
  readonly access: NodeAccess;
  readonly #clients = new Map<ListenerKind, WireClient>();
  #marks = 0;

  constructor(access: NodeAccess) {
    this.access = access;
  }

  /** Sends a request. Apache Kafka gets its own last version in place of a newer one. */
  async send(target: Target, message: Message): Promise<Reply> {
    const api = apiNamed(target.api);
    const version = this.access.isApache
      ? Math.min(target.version, lastVersionOf(api))
      : target.version;
    const client = await this.#client(target.listener);
    const request = pruneToVersion(api.request, version, message);
    let response = client.send({ ...api, version }, request as object) as Promise<Reply>;
    if (message['acks'] === 0) {
      // The response to the next request shows that the node has handled this one.
      response.catch(() => undefined);
      const next = client.send({ ...apiNamed('ApiVersions'), version: 0 }, {});
      response = next.then(() => 'no response');
    }
    try {
      return await this.access.run(response);
    } catch (error) {
      client.close();
      return error instanceof WireClosedError ? 'closes the connection' : 'no response';
    }
  }

  /** Sends a request to the broker, in the last version that both nodes have. */
  ask(api: string, message: Message): Promise<Reply> {
    return this.send({ api, version: lastVersionOf(apiNamed(api)), listener: 'broker' }, message);
  }

  async until(what: string, isDone: () => Promise<boolean>): Promise<void> {
    for (let pauses = 0; !(await isDone()); pauses++) {
      if (pauses === pausesMax) throw new AskedNodeError(`waited too long until ${what}`);
      await this.access.pause();
    }
  }

  /**
   * Waits until the broker has applied all committed metadata. Kafka shows a change before it has
   * told the logs and coordinators. It has told them when it shows a later change, so this makes two.
   */
  async catchUp(): Promise<void> {
    await this.#mark();
    await this.#mark();
  }

  close(): void {
    for (const client of this.#clients.values()) client.close();
  }

  async #mark(): Promise<void> {
    const value = ++this.#marks;
    const entity = [{ entityType: 'user', entityName: '__mark' }];
    const entries = [{ entity, ops: [{ key: 'producer_byte_rate', value }] }];
    await this.until('the controller takes a change', async () => {
      const reply = await this.ask('AlterClientQuotas', { entries });
      return structsAt(reply, 'entries')[0]?.['errorCode'] === 0;
    });
    const components = [{ entityType: 'user', matchType: 0, match: '__mark' }];
    await this.until('the broker shows a change', async () => {
      const reply = await this.ask('DescribeClientQuotas', { components });
      return structsAt(reply, 'entries.values')[0]?.['value'] === value;
    });
  }

  async #client(listener: ListenerKind): Promise<WireClient> {
    const open = this.#clients.get(listener);
    if (open?.isClosed === false) return open;
    const client = await this.access.run(this.access.connect(listener));
    this.#clients.set(listener, client);
    return client;
  }
}
