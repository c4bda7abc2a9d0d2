import { randomUUID } from 'node:crypto';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startMariaDb } from './mariadb.ts';

test('a server that starts leaves the temporary tables of other servers alone', async ({
  skip,
}) => {
  const table = join(tmpdir(), `#sql-temptable-${randomUUID()}`);
  writeFileSync(table, '');
  onTestFinished(() => rmSync(table, { force: true }));
  const server = await startMariaDb();
  if ('reason' in server) return skip(server.reason);
  await server.stop();
  expect(existsSync(table)).toBe(true);
});
