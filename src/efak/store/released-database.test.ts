import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readFile } from '../../base/file-system.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { installedFiles, TestEfak } from '../testing/efak.ts';
import { openTables } from './schema.ts';
import { SqliteDatabase } from './sqlite-database.ts';

/** Installs a database that release 999e0cc wrote. The sample never changes. */
async function installSample() {
  const cluster = await startTestCluster();
  const files = await installedFiles(cluster);
  const sample = gunzipSync(readFileSync(new URL('samples/999e0cc.db.gz', import.meta.url)));
  await files.makeDirectory('/ke/db');
  files.create('/ke/db/ke.db').write(0, [new Uint8Array(sample)]);
  return { cluster, files };
}

test('the migrations keep every row of a released database', async () => {
  const { files } = await installSample();
  const wasm = await readFile(files, '/ke/libs/sqlite.wasm');
  const database = await SqliteDatabase.open(files, '/ke/db/ke.db', wasm);
  const tables = [
    'ke_users',
    'ke_audit',
    'ke_alarm_rules',
    'ke_alarm_events',
    'ke_series',
    'ke_points',
  ] as const;
  const before = await Promise.all(tables.map((name) => database.run(`select * from ${name}`, [])));
  const db = await openTables(database);
  for (const [index, name] of tables.entries()) {
    const rows = await db.selectFrom(name).selectAll().execute();
    expect(rows).not.toEqual([]);
    expect(rows).toMatchObject(before[index]!.rows);
  }
});

test('the passwords, rules and open alerts of a released database work', async () => {
  const { cluster, files } = await installSample();
  const efak = await TestEfak.start(cluster, { files });
  expect((await efak.logIn()).status).toBe(401);
  expect((await efak.logIn('ann', 'long '.repeat(20))).status).toBe(200);
  expect((await efak.logIn('admin', '管理员的 password')).status).toBe(200);
  expect(await efak.json('GET', '/api/alerts')).toMatchObject({
    rules: [
      { target: '结算', isFiring: true, template: expect.stringContaining('告警 {text}') },
      { url: 'duty@example.test', isSilent: true, forSeconds: 60 },
    ],
    events: [{ ruleId: 1, state: 'PROBLEM' }],
  });
  await efak.stop();
});
