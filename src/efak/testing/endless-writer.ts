import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeFileSystem } from '../../base/host/nodejs/node-file-system.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { openTables } from '../store/schema.ts';
import { SqliteDatabase } from '../store/sqlite-database.ts';

/** Writes numbers to EFAK's database until it is killed. Prints each number once it is durable. */
const [, , path = ''] = process.argv;
const wasm = readFileSync(join(projectRoot, 'node_modules/sql.js/dist/sql-wasm-browser.wasm'));
const database = await SqliteDatabase.open(new NodeFileSystem(), path, new Uint8Array(wasm));
const db = await openTables(database);
const user = { password: 'x'.repeat(2_000), role: 'dev', must_change: 0 };
const { count } = await db
  .selectFrom('ke_users')
  .select((expression) => expression.fn.countAll<number>().as('count'))
  .executeTakeFirstOrThrow();
for (let next = count; ; next += 1) {
  await db
    .insertInto('ke_users')
    .values({ ...user, username: String(next) })
    .execute();
  await database.flush();
  process.stdout.write(`${next}\n`);
}
