import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeFileSystem } from '../../base/host/nodejs/node-file-system.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { withConfigFiles } from '../config/config-files.ts';
import { readEfakConfig } from '../config/efak-config.ts';
import { connectMysql } from '../nodejs/connect-mysql.ts';
import { openSqlite } from '../nodejs/open-sqlite.ts';
import { type StartedEfak, startEfak } from '../programs/efak.ts';
import { keHomeAt } from '../programs/ke-home.ts';

/** Starts EFAK in this process, with real files and sockets. Its page is empty, unless `home` has one. */
export async function startEfakOnNode(
  home: string,
  properties: Readonly<Record<string, string>>,
  isLab = true,
): Promise<StartedEfak> {
  mkdirSync(join(home, 'web'), { recursive: true });
  for (const name of ['app.js', 'style.css'])
    writeFileSync(join(home, 'web', name), '', { flag: 'a' });
  const ports = { ...localClientPorts(), files: new NodeFileSystem() };
  const { config, notes } = await withConfigFiles(readEfakConfig(properties), {
    ...ports,
    env: {},
    cwd: home,
  });
  if (config === undefined) throw new TypeError(notes.map(({ text }) => text).join('\n'));
  return await startEfak(ports, {
    host: {
      isLab,
      passwordIterations: 1_000,
      openSqlite,
      connectMysql: (mysql) => Promise.resolve(connectMysql(mysql)),
    },
    home: keHomeAt(home),
    config,
    logger: { log() {} },
    onStep() {},
  });
}
