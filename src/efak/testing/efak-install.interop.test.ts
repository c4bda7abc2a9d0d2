import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { eventually } from '../../testing/eventually.ts';
import { ClusterProcesses } from '../../testing/processes/cluster-processes.ts';
import { type MariaDb, startMariaDb } from '../../testing/processes/mariadb.ts';
import { projectRoot } from '../../testing/project-root.ts';
import type { ClusterSnapshot } from '../collect/cluster-snapshot.ts';

const archive = join(projectRoot, 'sandboxes', 'efak-web-3.0.2-bin.tar.gz');
const home = mkdtempSync(join(tmpdir(), 'efak-install-'));
const eagle = join(home, 'app', 'kafka', 'eagle');
const keHome = join(eagle, 'efak-web-3.0.2');
const config = join(keHome, 'conf', 'system-config.properties');
let mariaDb: MariaDb | { readonly reason: string };
let cluster: ClusterProcesses | undefined;

beforeAll(async () => {
  mariaDb = await startMariaDb();
  if (!('reason' in mariaDb)) cluster = await ClusterProcesses.start();
});
afterAll(async () => {
  if (existsSync(keHome)) shell('ke.sh stop');
  await cluster?.dispose();
  if (!('reason' in mariaDb)) await mariaDb.stop();
  rmSync(home, { recursive: true, force: true });
});

/** Runs a command in a new login shell of the learner, and returns its output. */
function shell(command: string): string {
  const path = `${dirname(process.execPath)}:${process.env['PATH']}`;
  const result = spawnSync('bash', ['-c', `. ~/.bash_profile; ${command}`], {
    encoding: 'utf8',
    cwd: home,
    env: { HOME: home, PATH: path },
  });
  expect({ command, status: result.status, ...(result.status !== 0 && result) }).toEqual({
    command,
    status: 0,
  });
  return result.stdout;
}

/** Changes lines of the configuration, or removes their `#`, as a learner does in an editor. */
function edit(values: Readonly<Record<string, string>>): void {
  let text = readFileSync(config, 'utf8');
  for (const [key, value] of Object.entries(values)) {
    const line = new RegExp(`^#?${key.replaceAll('.', '\\.')}=.*$`, 'm');
    expect(text).toMatch(line);
    text = text.replace(line, () => `${key}=${value}`);
  }
  writeFileSync(config, text);
}

interface Browser {
  request(method: string, path: string, body?: object): Promise<Response>;
}

/** Keeps the session's cookie, as a browser does. */
function browserAt(origin: string): Browser {
  let cookie = '';
  return {
    async request(method, path, body) {
      const headers = { cookie, origin, 'content-type': 'application/json' };
      const request = { method, headers, ...(body && { body: JSON.stringify(body) }) };
      const response = await fetch(`${origin}${path}`, request);
      cookie = response.headers.get('set-cookie')?.split(';')[0] ?? cookie;
      return response;
    },
  };
}

async function snapshotWhere(
  browser: Browser,
  isWanted: (snapshot: ClusterSnapshot) => boolean,
): Promise<ClusterSnapshot> {
  const response = await browser.request('GET', '/api/clusters/cluster1/live');
  const decoder = new TextDecoder();
  let held = '';
  for await (const part of response.body ?? []) {
    const events = (held + decoder.decode(part, { stream: true })).split('\n\n');
    held = events.pop() ?? '';
    for (const event of events) {
      const data = /^event: snapshot\ndata: (.*)$/.exec(event)?.[1];
      const snapshot = data === undefined ? undefined : (JSON.parse(data) as ClusterSnapshot);
      if (snapshot !== undefined && isWanted(snapshot)) return snapshot;
    }
  }
  throw new TypeError('EFAK ended the stream of snapshots');
}

test("the course's steps install EFAK on Node, with MariaDB and three brokers", async ({
  skip,
}) => {
  if ('reason' in mariaDb) return skip(mariaDb.reason);
  const port = await freePort();
  mkdirSync(eagle, { recursive: true });
  writeFileSync(
    join(home, '.bash_profile'),
    `export KE_HOME=${keHome}\nPATH=$PATH:$KE_HOME/bin:$HOME/.local/bin:$HOME/bin\n`,
  );
  expect(shell(`tar -zxvf ${archive} -C ${eagle}`)).toContain('efak-web-3.0.2/bin/ke.sh');

  const { host, port: databasePort, user, password } = mariaDb.config;
  edit({
    'efak.kafka.cluster.alias': 'cluster1',
    'cluster1.efak.bootstrap.servers': cluster?.bootstrap ?? '',
    'efak.webui.port': String(port),
    'efak.driver': 'com.mysql.cj.jdbc.Driver',
    'efak.url': `jdbc:mysql://${host}:${databasePort}/ke?useUnicode=true&characterEncoding=UTF-8&zeroDateTimeBehavior=convertToNull`,
    'efak.username': user,
    'efak.password': password,
  });

  expect(shell('ke.sh start')).toContain(`visit 'http://127.0.0.1:${port}'`);
  const browser = browserAt(`http://127.0.0.1:${port}`);
  const first = { username: 'admin', password: '123456' };
  expect((await browser.request('POST', '/api/session', first)).status).toBe(200);
  const own = { current: first.password, password: 'my own password' };
  expect((await browser.request('POST', '/api/password', own)).status).toBe(200);
  const { brokers } = await snapshotWhere(browser, (each) => each.brokers.length === 3);
  expect(brokers.map(({ nodeId, state }) => [nodeId, state])).toEqual([
    [1, 'active'],
    [2, 'active'],
    [3, 'active'],
  ]);

  // The new password is in MariaDB, so a restarted EFAK knows it.
  shell('ke.sh restart');
  const again = { username: 'admin', password: own.password };
  // `fetch` may first try a connection to the stopped server.
  const statusOf = async () => (await browser.request('POST', '/api/session', again)).status;
  const logIn = () => statusOf().catch(() => undefined);
  expect(await eventually(logIn, (status) => status !== undefined)).toBe(200);
  expect(existsSync(join(keHome, 'db'))).toBe(false);
  expect(shell('ke.sh stop')).toContain('Stop Success');
});
