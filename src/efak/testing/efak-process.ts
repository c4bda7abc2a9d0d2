import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { eventually } from '../../testing/eventually.ts';
import { atExit } from '../../testing/processes/at-exit.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { serverHost } from '../programs/efak-host.ts';
import { EfakClient } from './efak-client.ts';

const installation = join(projectRoot, 'sandboxes', 'efak');
const startDeadlineMs = 120_000;

/** The built EFAK in a process of its own, with the options that `ke.sh` gives it. Its cluster is `c`. */
export class EfakProcess {
  readonly home = mkdtempSync(join(tmpdir(), 'efak-process-'));
  readonly client: EfakClient;
  /** The output since the last start. */
  log = '';
  readonly #exitTask = atExit(() => this.#child?.kill('SIGKILL'));
  #child: ChildProcess | undefined;

  private constructor(port: number) {
    this.client = new EfakClient(`http://127.0.0.1:${port}`);
  }

  /** Starts it and logs in. */
  static async start(properties: Readonly<Record<string, string>>): Promise<EfakProcess> {
    const port = await freePort();
    const efak = new EfakProcess(port);
    for (const name of ['web', 'libs'])
      symlinkSync(join(installation, name), join(efak.home, name));
    mkdirSync(join(efak.home, 'conf'));
    const all = { 'efak.kafka.cluster.alias': 'c', 'efak.webui.port': port, ...properties };
    const lines = Object.entries(all).map(([key, value]) => `${key}=${value}\n`);
    writeFileSync(join(efak.home, 'conf', 'system-config.properties'), lines.join(''));
    await efak.restart();
    await efak.client.logIn();
    return efak;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  /** Starts the process on the same files. Rejects if it ends instead of listening. */
  async restart(): Promise<void> {
    const env = { ...process.env, ...serverHost.serverEnv, KE_HOME: this.home };
    const child = spawn(process.execPath, [join(installation, 'bin', 'ke-server.sh')], { env });
    this.#child = child;
    this.log = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk: Buffer) => {
        this.log += chunk;
      });
    }
    await eventually(
      () => this.log,
      (log) => log.includes('EFAK listens') || child.exitCode !== null,
      startDeadlineMs,
    );
    if (child.exitCode !== null) throw new Error(`EFAK has ended: ${this.log}`);
  }

  /** Ends the process at once, as `kill -9` does. */
  async kill(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  async dispose(): Promise<void> {
    await this.kill();
    this.#exitTask.dispose();
    rmSync(this.home, { recursive: true, force: true });
  }
}
