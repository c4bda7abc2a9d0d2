import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { eventually } from '../../../testing/eventually.ts';
import { atExit } from '../../../testing/processes/at-exit.ts';
import type { JavaClient } from '../../../testing/processes/java-client.ts';

/** Members of one group in a Java process, which stops with an error when a partition has two owners. */
export class JavaMembers {
  readonly #lines: string[] = [];
  readonly #process;
  readonly #exitTask = atExit(() => this.#process.kill('SIGKILL'));

  constructor(
    client: JavaClient,
    group: { readonly bootstrap: string; readonly topic: string; readonly groupId: string },
  ) {
    const args = [group.bootstrap, group.topic, group.groupId];
    this.#process = client.run('ConsumerGroupMembers', args);
    createInterface({ input: this.#process.stdout ?? process.stdin }).on('line', (line) =>
      this.#lines.push(line),
    );
    this.#process.stderr?.resume();
  }

  /** `ConsumerGroupMembers.java` lists the commands. */
  command(text: string): void {
    this.#process.stdin?.write(`${text}\n`);
  }

  /** Resolves when the members of this process have these numbers of partitions, in ascending order. */
  async untilShared(shares: readonly number[], timeoutMs?: number): Promise<void> {
    const wanted = `shares [${shares.join(', ')}]`;
    const isShared = (lines: readonly string[]) =>
      lines.findLast((line) => line.startsWith('shares')) === wanted;
    await this.until(isShared, timeoutMs);
  }

  /** Rejects when the process has found an error. */
  async until(isDone: (lines: readonly string[]) => boolean, timeoutMs?: number): Promise<void> {
    const errorOf = () => this.#lines.find((line) => line.startsWith('error'));
    await eventually(
      () => this.#lines.slice(-3),
      () => isDone(this.#lines) || errorOf() !== undefined,
      timeoutMs,
    );
    const error = errorOf();
    if (error !== undefined) throw new Error(error);
  }

  async kill(): Promise<void> {
    this.#exitTask.dispose();
    if (this.#process.signalCode !== null) return;
    const exit = once(this.#process, 'exit');
    this.#process.kill('SIGKILL');
    await exit;
  }
}
