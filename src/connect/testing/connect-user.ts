import { type FileSystem, readTextFile } from '../../base/file-system.ts';
import { fetchOver } from '../../base/http/fetch-over.ts';
import type { SocketAddress } from '../../base/network.ts';
import { parseJson } from '../../base/parse-json.ts';
import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { readTopic } from './read-topic.ts';

export interface Surroundings {
  readonly ports: ClientPorts;
  /** The worker's files. */
  readonly files: FileSystem;
  readonly directory: string;
  readonly bootstrap: string;
  readonly rest: SocketAddress;
}

export interface Reply {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: tests look into any JSON
  readonly body: any;
}

export interface TextRecord {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Readonly<Record<string, string | null>>;
}

const encode = (text: string | null) => (text === null ? null : new TextEncoder().encode(text));
const decode = (bytes: Uint8Array | null) => bytes && new TextDecoder().decode(bytes);

/** Does what a user of Connect does, with our worker or Apache's, in real or virtual time. */
export class ConnectUser {
  readonly #at: Surroundings;
  readonly #client: Readonly<Record<string, string>>;

  constructor(surroundings: Surroundings) {
    this.#at = surroundings;
    this.#client = { 'bootstrap.servers': surroundings.bootstrap };
  }

  get url(): string {
    return `http://${this.#at.rest.host}:${this.#at.rest.port}`;
  }

  /** Returns the same user at another worker. */
  at(rest: SocketAddress): ConnectUser {
    return new ConnectUser({ ...this.#at, rest });
  }

  path(name: string): string {
    return `${this.#at.directory}/${name}`;
  }

  /** `route` is a method and a path. A body that is no string is sent as JSON. */
  async call(
    route: string,
    content?: unknown,
    headers: Record<string, string> = {},
  ): Promise<Reply> {
    const [method = '', path = ''] = route.split(' ');
    const { rest, ports } = this.#at;
    const body = typeof content === 'object' ? JSON.stringify(content) : content;
    const { host = `${rest.host}:${rest.port}` } = headers;
    const options = { method, body, headers: { 'content-type': 'application/json', ...headers } };
    const response = await fetchOver(await ports.network.connect(rest), host, path, options);
    const text = await response.text();
    return { status: response.status, body: parseJson(text) ?? text };
  }

  /** Resolves with the first result that is truthy. A rejection counts as not yet. */
  async until<T>(look: () => Promise<T>, withinMs = 60_000): Promise<NonNullable<T>> {
    const { clock, scheduler } = this.#at.ports;
    const deadlineMs = clock.monotonicMs() + withinMs;
    let cause: unknown;
    while (clock.monotonicMs() < deadlineMs) {
      const result = await look().catch((error: unknown) => {
        cause = error;
      });
      if (result) return result;
      await sleep(scheduler, 100);
    }
    throw new RangeError(`not within ${withinMs} ms: ${look}`, { cause });
  }

  /** Waits until the connector and its tasks have these states, such as `RUNNING FAILED`. */
  async untilStates(name: string, states: string): Promise<Reply> {
    return await this.until(async () => {
      const reply = await this.call(`GET /connectors/${name}/status`);
      const all = [reply.body.connector, ...reply.body.tasks].map(({ state }) => state);
      return all.join(' ') === states ? reply : undefined;
    }).catch(async (cause: unknown) => {
      const { body } = await this.call(`GET /connectors/${name}/status`);
      throw new RangeError(`${name} is not ${states}: ${JSON.stringify(body)}`, { cause });
    });
  }

  append(name: string, text: string): Promise<void> {
    return this.#at.files.append(this.path(name), new TextEncoder().encode(text));
  }

  async lines(name: string): Promise<readonly string[]> {
    const text = await readTextFile(this.#at.files, this.path(name)).catch(() => '');
    return text.split('\n').slice(0, -1);
  }

  untilLines(name: string, count: number): Promise<readonly string[]> {
    return this.until(() =>
      this.lines(name).then((all) => (count <= all.length ? all : undefined)),
    );
  }

  async produce(topic: string, records: readonly (string | Partial<TextRecord>)[]): Promise<void> {
    const producer = new Producer(this.#at.ports, this.#client);
    const sent = records.map((each) => {
      const {
        key = null,
        value = null,
        headers = {},
      } = typeof each === 'string' ? { value: each } : each;
      const pairs = Object.entries(headers).map(([name, text]) => ({
        key: name,
        value: encode(text),
      }));
      return producer.sendAndWait({
        topic,
        key: encode(key),
        value: encode(value),
        headers: pairs,
      });
    });
    await Promise.all(sent).finally(() => producer.close());
  }

  async withAdmin<T>(work: (admin: Admin) => Promise<T>): Promise<T> {
    const admin = Admin.create(this.#at.ports, this.#client);
    return await work(admin).finally(() => admin.close());
  }

  /** Returns all records of a topic, by partition. */
  async records(topic: string): Promise<readonly TextRecord[]> {
    const records = await readTopic(this.#at.ports, this.#client, topic);
    return records.map(({ key, value, headers }) => ({
      key: decode(key),
      value: decode(value),
      headers: Object.fromEntries(headers.map((each) => [each.key, decode(each.value)])),
    }));
  }
}
