import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { startMariaDb } from '../../testing/processes/mariadb.ts';
import type { MysqlConfig } from '../config/database-config.ts';
import { connectMysql } from '../nodejs/connect-mysql.ts';
import { testSqlStore } from '../testing/sql-store.ts';
import { openTables } from './schema.ts';
import type { SqlDatabase } from './sql-database.ts';

const server = await startMariaDb();
const reason = 'reason' in server ? ` (${server.reason})` : '';

function serverConfig(): MysqlConfig {
  if ('reason' in server) throw new Error(server.reason);
  return server.config;
}

describe.skipIf(reason !== '')(`with a server${reason}`, () => {
  if ('stop' in server) afterAll(() => server.stop());
  testSqlStore('MariaDB', () => Promise.resolve(connectMysql(serverConfig())));

  test('every table has a primary key, and opens without the CREATE privilege', async () => {
    const config = { ...serverConfig(), database: 'locked' };
    const root = connectMysql(config);
    const plain = connectMysql({ ...config, user: 'plain', password: 'secret' });
    onTestFinished(async () => {
      await root.run('set global innodb_force_primary_key = off', []);
      await Promise.all([root.close(), plain.close()]);
    });
    await root.run('set global innodb_force_primary_key = on', []);
    await openTables(root);
    await root.run(
      `grant select, insert, update, delete on locked.* to plain@'127.0.0.1' identified by 'secret'`,
      [],
    );
    const db = await openTables(plain);
    expect(await db.selectFrom('ke_users').selectAll().execute()).toEqual([]);
  });

  test('the migrations continue after a crash behind each change of a table', async () => {
    const database = connectMysql({ ...serverConfig(), database: 'crashed' });
    onTestFinished(() => database.close());
    const crash = new Error('killed');
    const changes = new Set<string>();
    const crashing: SqlDatabase = {
      dialect: database.dialect,
      async run(sql, values) {
        const result = await database.run(sql, values);
        if (!/^(create|alter) table/.test(sql) || changes.has(sql)) return result;
        changes.add(sql);
        throw crash;
      },
      flush: () => database.flush(),
      close: () => database.close(),
    };
    let outcome: unknown = crash;
    while (outcome === crash) outcome = await openTables(crashing).catch((error: unknown) => error);
    expect(outcome).not.toBeInstanceOf(Error);
    expect(changes.size).toBeGreaterThan(10);
    const db = await openTables(database);
    expect(await db.selectFrom('ke_audit').select('reason').execute()).toEqual([]);
  });

  test('a server without TLS is refused, unless TLS is only preferred', async () => {
    await expect(hasTls({ ...serverConfig(), sslMode: 'REQUIRED' })).rejects.toThrow(
      'asks for TLS',
    );
    expect(await hasTls({ ...serverConfig(), sslMode: 'PREFERRED' })).toBe(false);
  });

  test('each sslMode checks what it promises', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'efak-tls-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const pem = await generate([{ name: 'commonName', value: 'db.test' }], { algorithm: 'sha256' });
    const serverSslCert = join(folder, 'cert.pem');
    writeFileSync(serverSslCert, pem.cert);
    writeFileSync(join(folder, 'key.pem'), pem.private);
    const secure = await startMariaDb([
      `--ssl-cert=${serverSslCert}`,
      `--ssl-key=${folder}/key.pem`,
    ]);
    if ('reason' in secure) throw new Error(secure.reason);
    onTestFinished(() => secure.stop());
    const { config } = secure;
    expect(await hasTls({ ...config, sslMode: 'REQUIRED' })).toBe(true);
    await expect(hasTls({ ...config, sslMode: 'VERIFY_CA' })).rejects.toThrow('self-signed');
    expect(await hasTls({ ...config, sslMode: 'VERIFY_CA', serverSslCert })).toBe(true);
    await expect(hasTls({ ...config, sslMode: 'VERIFY_IDENTITY', serverSslCert })).rejects.toThrow(
      'does not match',
    );
  });

  test('a connection that hangs is replaced, but not inside a transaction', async () => {
    const database = connectMysql({ ...serverConfig(), socketTimeoutMs: 2_000 });
    onTestFinished(() => database.close());
    await database.run('begin', []);
    await expect(database.run('select sleep(60)', [])).rejects.toThrow('timeout');
    await expect(database.run('commit', [])).rejects.toThrow('closed');
    expect((await database.run('select 1 as one', [])).rows).toEqual([{ one: 1 }]);
  });

  test('our tables are made beside those of the Java EFAK', async () => {
    const database = connectMysql({ ...serverConfig(), database: 'java' });
    onTestFinished(() => database.close());
    await database.run('create table ke_users as select 1000 as rtxno', []);
    expect(
      await (await openTables(database)).selectFrom('ke_users').select('role').execute(),
    ).toEqual([]);
    expect((await database.run('select * from ke_users', [])).rows).toEqual([{ rtxno: 1000 }]);
  });
});

async function hasTls(config: MysqlConfig): Promise<boolean> {
  const database = connectMysql(config);
  const { rows } = await database.run("show status like 'Ssl_cipher'", []);
  await database.close();
  return rows[0]!['Value'] !== '';
}
