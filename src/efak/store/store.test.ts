import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MemoryFileSystem } from '../../base/host/virtual/memory-file-system.ts';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { testSqlStore } from '../testing/sql-store.ts';
import { MetricStore } from './metric-store.ts';
import { openTables } from './schema.ts';
import { SqliteDatabase } from './sqlite-database.ts';

const wasm = new Uint8Array(
  readFileSync(join(projectRoot, 'node_modules/sql.js/dist/sql-wasm-browser.wasm')),
);
const series = { cluster: 'cluster1', kind: 'group-lag', name: 'billing' };

const shared = new MemoryFileSystem({ clock: new VirtualClock() });
testSqlStore('SQLite', async () => {
  const database = await SqliteDatabase.open(shared, '/ke/db/shared.db', wasm);
  return database;
});

async function openStore(files = new MemoryFileSystem({ clock: new VirtualClock() })) {
  const database = await SqliteDatabase.open(files, '/ke/db/ke.db', wasm);
  const db = await openTables(database);
  const metrics = new MetricStore(db, 15);
  await metrics.load();
  return { files, database, db, metrics };
}

test('detail fades with age: 10 s for an hour, then minutes, then 5 minutes', async () => {
  const { metrics } = await openStore();
  const hourMs = 3_600_000;
  for (let atMs = 0; atMs <= 2 * hourMs; atMs += 5_000) {
    await metrics.record(atMs, [{ ...series, value: atMs / 1_000 }]);
  }
  const lastHour = await metrics.history(series, { fromMs: hourMs, toMs: 2 * hourMs });
  expect(lastHour).toHaveLength(360);
  expect(lastHour[0]).toEqual({ atMs: hourMs, value: 3_602.5 });
  const both = await metrics.history(series, { fromMs: 0, toMs: 2 * hourMs });
  expect(both).toHaveLength(120);
  expect(both[0]).toEqual({ atMs: 0, value: 27.5 });
  const week = await metrics.history(series, { fromMs: 0, toMs: 7 * 24 * hourMs });
  expect(week).toHaveLength(24);
  // All stored means have no overlap and no gap: first minutes, then 10 s.
  const means = await metrics.means(series, { fromMs: 0, toMs: 2 * hourMs });
  expect(means[0]).toEqual({ fromMs: 0, toMs: 60_000, value: 27.5 });
  expect(means).toHaveLength(60 + 360);
  const starts = means.slice(1).map(({ fromMs }) => fromMs);
  expect(means.slice(0, -1).map(({ toMs }) => toMs)).toEqual(starts);
});

test('a series that another store has added is recorded', async () => {
  const { db, metrics } = await openStore();
  await new MetricStore(db, 15).record(0, [{ ...series, value: 1 }]);
  for (const atMs of [0, 10_000]) await metrics.record(atMs, [{ ...series, value: 2 }]);
  const [first] = await metrics.history(series, { fromMs: 0, toMs: 10_000 });
  expect(first).toEqual({ atMs: 0, value: 2 });
});

test('series whose history has expired make room for new ones', async () => {
  const { db, metrics } = await openStore();
  const dayMs = 86_400_000;
  const gone = Array.from({ length: 19_999 }, (_, index) => ({ ...series, name: `g${index}` }));
  for (let at = 0; at < gone.length; at += 1_000)
    await db
      .insertInto('ke_series')
      .values(gone.slice(at, at + 1_000))
      .execute();
  await metrics.load();
  await metrics.record(0, [{ ...series, name: 'g0', value: 1 }]);
  await metrics.record(10 * dayMs, [{ ...series, value: 2 }]);
  const fresh = { ...series, name: 'fresh' };
  const nowMs = 16 * dayMs;
  for (const atMs of [nowMs, nowMs + 10_000, nowMs + 20_000])
    await metrics.record(atMs, [{ ...fresh, value: 3 }]);
  const last = await metrics.history(fresh, { fromMs: nowMs, toMs: nowMs + 20_000 });
  expect(last.at(-1)).toEqual({ atMs: nowMs + 10_000, value: 3 });
  expect(await metrics.history(series, { fromMs: 0, toMs: nowMs })).toEqual([
    { atMs: 10 * dayMs, value: 2 },
  ]);
  expect(await db.selectFrom('ke_series').select('name').orderBy('name').execute()).toEqual([
    { name: 'billing' },
    { name: 'fresh' },
  ]);
});

test('a killed process leaves the last flush: a whole database, and no lock', async () => {
  const { files, database, db } = await openStore();
  const user = { password: 'x', role: 'dev', must_change: 0 };
  await db
    .insertInto('ke_users')
    .values({ ...user, username: 'kept' })
    .execute();
  await database.flush();
  await db
    .insertInto('ke_users')
    .values({ ...user, username: 'lost' })
    .execute();
  const again = await openStore(files);
  expect(await again.db.selectFrom('ke_users').select('username').execute()).toEqual([
    { username: 'kept' },
  ]);
});

test('a migration whose version was not stored runs again', async () => {
  const { database, db } = await openStore();
  const version = await db.selectFrom('ke_schema').selectAll().execute();
  // MySQL commits each change of a table at once, so a crash can leave this state.
  await db.updateTable('ke_schema').set({ version: 0 }).execute();
  const again = await openTables(database);
  expect(await again.selectFrom('ke_schema').selectAll().execute()).toEqual(version);
});

test('a file that is not a database is refused and not changed', async () => {
  const files = new MemoryFileSystem({ clock: new VirtualClock() });
  await files.makeDirectory('/ke/db');
  files.create('/ke/db/ke.db').write(0, [new TextEncoder().encode('not a database'.repeat(100))]);
  await expect(openStore(files)).rejects.toThrow('/ke/db/ke.db is not a SQLite database');
});

test('the users of the Java EFAK stay untouched, and ours stay when its tables are dropped', async () => {
  const database = await SqliteDatabase.open(
    new MemoryFileSystem({ clock: new VirtualClock() }),
    '/ke.db',
    wasm,
  );
  await database.run("create table ke_users as select 'java' as username, 1000 as rtxno", []);
  const user = { username: 'ours', password: 'x', role: 'dev', must_change: 0 };
  await (await openTables(database)).insertInto('ke_users').values(user).execute();
  expect((await database.run('select * from ke_users', [])).rows).toEqual([
    { username: 'java', rtxno: 1000 },
  ]);
  await database.run('drop table ke_users', []);
  expect(
    await (await openTables(database)).selectFrom('ke_users').selectAll().execute(),
  ).toMatchObject([user]);
});
