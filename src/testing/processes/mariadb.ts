import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import type { MysqlConfig } from '../../efak/config/database-config.ts';

export interface MariaDb {
  readonly config: MysqlConfig;
  /** Kills the server, and starts it again on the same data after `pause`. */
  crash(pause: () => Promise<void>): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Starts a MariaDB server on a free port, with a temporary folder. Returns the reason if that is
 * not possible.
 */
export async function startMariaDb(
  options: readonly string[] = [],
): Promise<MariaDb | { readonly reason: string }> {
  if (spawnSync('mariadbd', ['--version']).status !== 0)
    return { reason: 'MariaDB is not installed' };
  const folder = mkdtempSync(join(tmpdir(), 'efak-mariadb-'));
  const common = ['--no-defaults', `--datadir=${folder}/data`, '--user=root'];
  const installed = spawnSync('mariadb-install-db', [
    ...common,
    '--auth-root-authentication-method=normal',
    '--skip-test-db',
  ]);
  if (installed.status !== 0) return { reason: `mariadb-install-db: ${installed.stderr}` };
  const port = await freePort();
  const args = [
    ...common,
    ...options,
    `--port=${port}`,
    '--bind-address=127.0.0.1',
    `--socket=${folder}/socket`,
  ];
  const start = async () => {
    const child = spawn('mariadbd', args, { stdio: 'ignore' });
    const ended = once(child, 'exit');
    while (child.exitCode === null && !(await answers(port))) await sleep(50);
    return { child, ended };
  };
  let server = await start();
  if (server.child.exitCode !== null)
    return { reason: `mariadbd ended with ${server.child.exitCode}` };
  return {
    config: { kind: 'mysql', host: '127.0.0.1', port, database: 'ke', user: 'root', password: '' },
    async crash(pause) {
      server.child.kill('SIGKILL');
      await Promise.all([server.ended, pause()]);
      server = await start();
    },
    async stop() {
      server.child.kill('SIGTERM');
      await server.ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function answers(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    socket.once('connect', () => resolve(true));
    socket.once('error', () => resolve(false));
    socket.unref();
    socket.once('connect', () => socket.destroy());
  });
}
