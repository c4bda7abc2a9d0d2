import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { projectRoot } from '../project-root.ts';
import type { ApacheKafka } from './apache-kafka.ts';
import { atExit } from './at-exit.ts';
import { cpuSecondsOf } from './cpu-seconds.ts';
import { residentMemoryOf } from './resident-memory.ts';

const startDeadlineMs = 60_000;
/** The log lines of a node with KRaft, a broker with ZooKeeper, and a ZooKeeper server. */
const startedLine = /Kafka Server started|\[KafkaServer id=\d+\] started|INFO (LEADING|FOLLOWING)/;
const clusterId = 'MkU3OEVBNTcwNTJENDM2Qk';
const outputKept = 200_000;

/**
 * The folder of our Kafka installation. `npm run build:sandboxes` adds the bundles that it needs.
 */
export const kafkaHome = join(projectRoot, 'sandboxes', 'kafka');

/** How to format a disk and start a broker on it: ours or Apache's. */
export interface BrokerLauncher {
  readonly name: string;
  format(config: string): { status: number | null; stderr: string };
  start(config: string): ChildProcess;
}

/** Our broker from the installation in `home`, started with the scripts that a user runs. */
export function brokerlabIn(home: string): BrokerLauncher {
  return {
    name: 'Brokerlab',
    format(config) {
      const script = join(home, 'bin', 'kafka-storage.sh');
      const args = [script, 'format', '-t', clusterId, '-c', config];
      return spawnSync(process.execPath, args, { encoding: 'utf8' });
    },
    start(config) {
      return spawn(process.execPath, [join(home, 'bin', 'kafka-server-start.sh'), config]);
    },
  };
}

export const brokerlab: BrokerLauncher = brokerlabIn(kafkaHome);

export function apacheKafkaLauncher(kafka: ApacheKafka, heapMib?: number): BrokerLauncher {
  return {
    name: 'Apache Kafka 3.8.0',
    format: (config) =>
      kafka.run('kafka.tools.StorageTool', ['format', '-t', clusterId, '-c', config]),
    start: (config) => kafka.start('kafka.Kafka', [config], heapMib),
  };
}

/** A combined node (broker and controller) in its own process, with its own log directory. */
export class BrokerProcess {
  readonly bootstrap: string;
  readonly logDir: string;
  /** Milliseconds from the last start of the process to "Kafka Server started". */
  startMs = 0;
  readonly #launcher: BrokerLauncher;
  readonly #folder: string;
  /** Kills the broker when the test or benchmark that started it ends. */
  readonly #exitTask = atExit(() => {
    this.#child?.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  });
  #child: ChildProcess | undefined;
  #output = '';

  private constructor(launcher: BrokerLauncher, folder: string, port: number) {
    this.#launcher = launcher;
    this.#folder = folder;
    this.bootstrap = `localhost:${port}`;
    this.logDir = join(folder, 'logs');
  }

  /**
   * Formats a new log directory and starts the node. `properties` override the default
   * configuration.
   */
  static async start(
    launcher: BrokerLauncher = brokerlab,
    properties: Readonly<Record<string, string>> = {},
  ): Promise<BrokerProcess> {
    const port = await freePort();
    const config = { ...combinedNode(port, await freePort()), ...properties };
    const broker = BrokerProcess.format(launcher, port, config);
    await broker.restart();
    return broker;
  }

  /** Formats a new log directory for a node with this configuration (without `log.dirs`). Does not start the node. */
  static format(
    launcher: BrokerLauncher,
    port: number,
    properties: Readonly<Record<string, string>>,
  ): BrokerProcess {
    const folder = mkdtempSync(join(tmpdir(), 'brokerlab-'));
    const broker = new BrokerProcess(launcher, folder, port);
    const config = { 'log.dirs': broker.logDir, ...properties };
    writeFileSync(broker.configFile, toProperties(config));
    const formatted = launcher.format(broker.configFile);
    if (formatted.status !== 0) {
      throw new BrokerProcessError(`${launcher.name}: format failed: ${formatted.stderr}`);
    }
    return broker;
  }

  get configFile(): string {
    return join(this.#folder, 'server.properties');
  }

  /** The output since the last start. If it is long, only its end is kept. */
  get output(): string {
    return this.#output;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  /** Starts the node on the same log directory, with another launcher if one is given. Resolves when it has started. */
  async restart(launcher = this.#launcher): Promise<void> {
    const startedAt = performance.now();
    const child = launcher.start(this.configFile);
    this.#child = child;
    await this.#untilStarted(child);
    this.startMs = performance.now() - startedAt;
  }

  /** Sends a signal and waits for the process to end. Returns its exit code, or null when the signal ended it. */
  kill(signal: NodeJS.Signals): Promise<number | null> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) {
      return Promise.resolve(child?.exitCode ?? null);
    }
    return new Promise((resolve) => {
      child.once('exit', (status) => resolve(status));
      child.kill(signal);
    });
  }

  async dispose(): Promise<void> {
    const timer = setTimeout(() => this.#child?.kill('SIGKILL'), 15_000);
    await this.kill('SIGTERM');
    clearTimeout(timer);
    rmSync(this.#folder, { recursive: true, force: true });
    this.#exitTask.dispose();
  }

  /** Resident memory now and at its peak, in bytes (Linux). */
  memory(): { residentBytes: number; peakBytes: number } {
    return residentMemoryOf(this.pid);
  }

  /** Time on CPU so far, user and system, in seconds (Linux). */
  cpuSeconds(): number {
    return cpuSecondsOf(this.pid);
  }

  #untilStarted(child: ChildProcess): Promise<void> {
    this.#output = '';
    return new Promise((resolve, reject) => {
      let isStarting = true;
      const settle = (error?: BrokerProcessError) => {
        isStarting = false;
        clearTimeout(timer);
        child.off('exit', onExit);
        if (error === undefined) resolve();
        else reject(error);
      };
      const fail = (why: string) =>
        settle(new BrokerProcessError(`${this.#launcher.name}: ${why}\n${this.#output}`));
      const onExit = (status: number | null) => fail(`ended with status ${status}`);
      const timer = setTimeout(() => {
        child.kill('SIGKILL');
        fail(`not started within ${startDeadlineMs} ms`);
      }, startDeadlineMs);
      child.once('exit', onExit);
      const onData = (chunk: Buffer) => {
        this.#output += chunk.toString();
        // Cutting copies the text. For each line, that would take more time than the broker's work.
        if (2 * outputKept < this.#output.length) this.#output = this.#output.slice(-outputKept);
        if (isStarting && startedLine.test(this.#output)) settle();
      };
      child.stdout?.on('data', onData);
      child.stderr?.on('data', onData);
    });
  }
}

export class BrokerProcessError extends Error {
  override readonly name = 'BrokerProcessError';
}

function combinedNode(port: number, controllerPort: number): Record<string, string> {
  return {
    'process.roles': 'broker,controller',
    'node.id': '1',
    'controller.quorum.voters': `1@localhost:${controllerPort}`,
    listeners: `PLAINTEXT://:${port},CONTROLLER://:${controllerPort}`,
    'advertised.listeners': `PLAINTEXT://localhost:${port}`,
    'inter.broker.listener.name': 'PLAINTEXT',
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'offsets.topic.replication.factor': '1',
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
    'group.initial.rebalance.delay.ms': '0',
  };
}

function toProperties(config: Readonly<Record<string, string>>): string {
  return Object.entries(config)
    .map(([key, value]) => `${key}=${value}\n`)
    .join('');
}
