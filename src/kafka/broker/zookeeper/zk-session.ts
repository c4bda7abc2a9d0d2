import type { LogLevel } from '../../../base/logger.ts';
import { sleep } from '../../../base/scheduler.ts';
import {
  type WatchedEvent,
  ZooKeeperClient,
  type ZooKeeperClientOptions,
} from '../../zookeeper/client/zookeeper-client.ts';
import { ignoring, KeeperError } from '../../zookeeper/wire/keeper-error.ts';
import type { Request, Result } from '../../zookeeper/wire/messages.ts';
import { isWithin } from '../../zookeeper/wire/znode-path.ts';
import type { BrokerPorts } from '../network/broker-ports.ts';

/** Work that brings the broker up to date with some znodes. It must be safe to run it again at any point. */
interface ZkTask {
  /** A watch on one of these znodes, or below it, wakes the task. */
  readonly paths: readonly string[];
  /** Reads the znodes and sets the watches again. After a KeeperError it is retried. */
  run(): Promise<void>;
  onFault(error: unknown): void;
}

const RETRY_MS = 200;
const isLost = ignoring('ConnectionLoss', 'SessionExpired', 'SessionMoved');

/** A broker's session with ZooKeeper. When it expires, a new one begins (`kafka.zookeeper.ZooKeeperClient`). */
export class ZkSession {
  readonly #ports: BrokerPorts;
  readonly #options: ZooKeeperClientOptions;
  readonly #tasks: { readonly paths: readonly string[]; wake(): void }[] = [];
  #client: ZooKeeperClient;
  #isClosed = false;

  constructor(ports: BrokerPorts, options: ZooKeeperClientOptions) {
    this.#ports = ports;
    this.#options = { ...options, onEvent: (event) => this.#onEvent(event) };
    this.#client = new ZooKeeperClient(ports, this.#options);
  }

  get sessionId(): bigint {
    return this.#client.sessionId;
  }

  /** Rejects with KeeperError. */
  call<R extends Request>(request: R): Promise<Result<R['op']>> {
    return this.#client.call(request);
  }

  /**
   * Repeats `attempt` while it loses the connection or returns undefined. Returns undefined after `timeoutMs`, or if
   * `signal` aborts. Rejects with the other errors of `attempt`.
   */
  async retry<T>(
    attempt: () => Promise<T | undefined>,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<T | undefined> {
    const { clock, scheduler } = this.#ports;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    while (!signal.aborted && clock.monotonicMs() < deadlineMs) {
      const result = await attempt().catch(isLost);
      if (result !== undefined) return result;
      await sleep(scheduler, RETRY_MS, signal);
    }
    return undefined;
  }

  /** Adds a task and returns a function that wakes it. A new session wakes all tasks. Runs of one task never overlap. */
  addTask({ paths, run, onFault }: ZkTask): () => void {
    let isDue = false;
    let isRunning = false;
    let lastProblem = '';
    const pause = async (error: unknown) => {
      if (!(error instanceof KeeperError)) throw error;
      if (this.#isClosed) return;
      if (error.message !== lastProblem) this.#log('WARN', `${error.message}. Retrying.`);
      lastProblem = error.message;
      isDue = true;
      await sleep(this.#ports.scheduler, RETRY_MS);
    };
    const work = async () => {
      while (isDue && !this.#isClosed) {
        isDue = false;
        await run().catch(pause);
      }
      isRunning = false;
    };
    const wake = () => {
      isDue = true;
      if (isRunning) return;
      isRunning = true;
      Promise.resolve().then(work).catch(onFault);
    };
    this.#tasks.push({ paths, wake });
    return wake;
  }

  /** Stops the tasks and ends the session. ZooKeeper then deletes the broker's ephemeral znodes. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#client.close();
  }

  #onEvent({ state, path }: WatchedEvent): void {
    if (this.#isClosed) return;
    if (state === 'Expired') {
      this.#log('INFO', 'Session expired. Initializing a new session.');
      this.#client = new ZooKeeperClient(this.#ports, this.#options);
    }
    for (const { paths, wake } of this.#tasks) {
      if (state === 'Expired' || paths.some((root) => isWithin(path ?? '', root))) wake();
    }
  }

  #log(level: LogLevel, message: string): void {
    this.#ports.logger.log(
      level,
      'kafka.zookeeper.ZooKeeperClient',
      `[ZooKeeperClient Kafka server] ${message}`,
    );
  }
}
