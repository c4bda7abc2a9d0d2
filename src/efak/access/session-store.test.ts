import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MemoryFileSystem } from '../../base/host/virtual/memory-file-system.ts';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { openTables } from '../store/schema.ts';
import { SqliteDatabase } from '../store/sqlite-database.ts';
import { SessionStore } from './session-store.ts';

const wasm = readFileSync(join(projectRoot, 'node_modules/sql.js/dist/sql-wasm-browser.wasm'));
const userWith = (id) => ({ id, username: `user${id}`, role: 'dev', mustChange: false });

test('a session that another EFAK has ended in the database ends here too', async () => {
  const clock = new VirtualClock();
  const files = new MemoryFileSystem({ clock });
  const db = await openTables(await SqliteDatabase.open(files, '/ke.db', new Uint8Array(wasm)));
  const ports = { clock, random: new SeededRandom(1), persist: async () => {}, onStoreError() {} };
  const [here, there] = [new SessionStore(db, ports), new SessionStore(db, ports)];
  const [deleted, other] = [await here.begin(userWith(1)), await here.begin(userWith(2))];
  await there.endAll(1);

  const [, during] = await Promise.all([here.dropEnded(), here.begin(userWith(3))]);
  expect([deleted, other, during].map((token) => here.userOf(token)?.id)).toEqual([
    undefined,
    2,
    3,
  ]);
});
