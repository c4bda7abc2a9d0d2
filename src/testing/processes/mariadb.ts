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
  // A server that starts deletes every temporary table in its tmpdir, even those of another server.
  const common = ['--no-defaults', `--datadir=${folder}/data`, `--tmpdir=${folder}`, '--user=root'];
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
    while (child.exitCode === null && !(await greets(port))) await sleep(50);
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
      // Just after its start, the server can hang on SIGTERM. Its data is deleted anyway.
      server.child.kill('SIGKILL');
      await server.ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** The port opens while the server is still starting. It sends its greeting once it is ready. */
function greets(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    socket.once('data', () => {
      resolve(true);
      socket.destroy();
    });
    socket.on('error', () => resolve(false));
    socket.once('close', () => resolve(false));
  });
}
