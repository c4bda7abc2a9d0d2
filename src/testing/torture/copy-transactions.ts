import type { ChildProcess } from 'node:child_process';
import { nodeScheduler } from '../../base/host/nodejs/node-scheduler.ts';
import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { eventually } from '../eventually.ts';
import { localClientPorts } from '../local-node.ts';
import { atExit } from '../processes/at-exit.ts';
import type { BrokerLauncher } from '../processes/broker-process.ts';
import { ClusterProcesses } from '../processes/cluster-processes.ts';
import type { JavaClient } from '../processes/java-client.ts';
import { chance } from '../test-seed.ts';
import { judge, type Verdict } from './acknowledgements.ts';
import { readLog, readUntil } from './read-log.ts';
import { SteadyProducer } from './steady-producer.ts';

const partitionCount = 4;
const pace = { burstRecords: 5, pauseMs: 25 };
/** Longer than a broker's session, the transaction timeout and a restart together, on a busy machine. */
const progressWithinMs = 120_000;

export interface CopyTransactionsOptions {
  readonly launcher: BrokerLauncher;
  readonly java: JavaClient;
  readonly kills: number;
  readonly onKill?: (kill: number, copied: number) => void;
}

/** Compares the copy with the input: `acknowledged` is the number of records in the input. */
export interface CopyTransactionsReport extends Verdict {
  /** Records of aborted transactions that a `read_committed` consumer saw. */
  readonly aborted: readonly string[];
}

/**
 * The Java client copies a topic in transactions, on three brokers. Kills a random broker with
 * SIGKILL, several times, and starts it again. Then compares the copy with the input.
 */
export async function copyTransactions(
  options: CopyTransactionsOptions,
): Promise<CopyTransactionsReport> {
  const { launcher, java, kills, onKill } = options;
  const cluster = await ClusterProcesses.start({ launcher });
  const { bootstrap } = cluster;
  let copying: Copying | undefined;
  try {
    await createTopics(bootstrap);
    const producer = new SteadyProducer('p', 'input', bootstrap, pace);
    const producing = producer.run();
    copying = new Copying(java, bootstrap);
    for (let kill = 1; kill <= kills; kill++) {
      await copying.progress();
      await pause(chance() * 2_000);
      const victim = cluster.node(1 + Math.floor(chance() * cluster.nodeIds.length));
      await victim.kill('SIGKILL');
      await pause(chance() * 3_000);
      await victim.restart();
      onKill?.(kill, copying.copied);
    }
    producer.stop();
    await producing;
    return await compare(bootstrap);
  } catch (error) {
    const logs = cluster.nodeIds.map(
      (id) => `node ${id}:\n${cluster.node(id).output.slice(-4000)}`,
    );
    throw new Error(`The copy has failed. The logs end with:\n${logs.join('\n')}`, {
      cause: error,
    });
  } finally {
    copying?.kill();
    await cluster.dispose();
  }
}

async function createTopics(bootstrap: string): Promise<void> {
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': bootstrap });
  const configs = { 'min.insync.replicas': '2' };
  for (const name of ['input', 'output']) {
    await admin.createTopic({ name, partitionCount, replicationFactor: 3, configs });
  }
  admin.close();
}

async function compare(bootstrap: string): Promise<CopyTransactionsReport> {
  const input = new Set((await readLog(bootstrap, 'input')).map(({ value }) => value));
  const output = await readUntil(bootstrap, 'output', (log) => {
    const copies = new Set(log.map(({ value }) => value));
    return log.length >= input.size && [...input].every((value) => copies.has(value));
  });
  const aborted = output.map(({ value }) => value).filter((value) => value.startsWith('aborted:'));
  return { ...judge(input, output), aborted };
}

/** `TransactionalCopy.java` in a process of its own. */
class Copying {
  copied = 0;
  /** The end of the client's error output. */
  #errors = '';
  readonly #process: ChildProcess;
  readonly #exitTask = atExit(() => this.#process.kill('SIGKILL'));

  constructor(java: JavaClient, bootstrap: string) {
    this.#process = java.run('TransactionalCopy', [bootstrap, 'input', 'output']);
    this.#process.stdout?.on('data', (chunk: Buffer) => {
      const [, count] = /copied (\d+)\n$/.exec(chunk.toString()) ?? [];
      if (count !== undefined) this.copied = Number(count);
    });
    this.#process.stderr?.on('data', (chunk: Buffer) => {
      this.#errors = (this.#errors + chunk.toString()).slice(-2000);
    });
  }

  /** Resolves when another transaction was committed. */
  async progress(): Promise<void> {
    const before = this.copied;
    await eventually(
      () => ({ copied: this.copied, errors: this.#errors }),
      ({ copied }) => before < copied,
      progressWithinMs,
    );
  }

  kill(): void {
    this.#exitTask.dispose();
    this.#process.kill('SIGKILL');
  }
}

function pause(timeMs: number): Promise<void> {
  return sleep(nodeScheduler, timeMs);
}
