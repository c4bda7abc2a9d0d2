import { readFile } from 'node:fs/promises';
import { type Connection, createConnection } from 'mysql2/promise';
import type { MysqlConfig } from '../config/database-config.ts';
import { type MysqlAnswer, type MysqlConnection, MysqlDatabase } from '../store/mysql-database.ts';

/** Connects to the database in `efak.url`. Like EFAK, creates the database if it is missing. */
export function connectMysql(config: MysqlConfig): MysqlDatabase {
  const { database, socketTimeoutMs = 30_000 } = config;
  return new MysqlDatabase(async () => {
    const connection = watched(await open(config), socketTimeoutMs);
    try {
      await useDatabase(connection, database);
      return connection;
    } catch (error) {
      await connection.end();
      throw error;
    }
  });
}

/** The name is safe to insert: the configuration allows only letters, digits, $, _ and - in it. */
async function useDatabase(connection: MysqlConnection, name: string): Promise<void> {
  const use = () => connection.query(`use \`${name}\``, []);
  // Even `create … if not exists` needs the CREATE privilege.
  await use().catch(async () => {
    await connection.query(`create database if not exists \`${name}\` character set utf8mb4`, []);
    await use();
  });
}

async function open(config: MysqlConfig): Promise<Connection> {
  const { host, port, user, password, sslMode, serverSslCert, connectTimeoutMs = 10_000 } = config;
  const address = {
    host,
    port,
    user,
    password,
    connectTimeout: connectTimeoutMs,
    allowPublicKeyRetrieval: config.allowPublicKeyRetrieval ?? false,
  };
  if (sslMode === undefined) return await createConnection(address);
  const ssl = {
    rejectUnauthorized: sslMode.startsWith('VERIFY'),
    verifyIdentity: sslMode === 'VERIFY_IDENTITY',
    ...(serverSslCert && { ca: await readFile(serverSslCert, 'utf8') }),
  };
  try {
    return await createConnection({ ...address, ssl });
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    // An old server may offer only versions of TLS that Node refuses.
    if (sslMode === 'PREFERRED' && code?.includes('SSL')) return await createConnection(address);
    if (sslMode === 'PREFERRED') throw cause;
    throw new Error(`${message} (efak.url asks for TLS, sslMode=${sslMode})`, { cause });
  }
}

/** Notices when a connection breaks, also while it is idle, or when the server stops responding. */
function watched(connection: Connection, timeout: number): MysqlConnection {
  let isBroken = false;
  const giveUp = () => {
    isBroken = true;
    connection.destroy();
  };
  connection.on('error', giveUp);
  return {
    isBroken: () => isBroken,
    async query(sql, values) {
      try {
        const [answer] = await connection.query({ sql, timeout }, [...values]);
        return answer as MysqlAnswer;
      } catch (error) {
        const { fatal, code } = error as { fatal?: boolean; code?: string };
        if (fatal || code === 'PROTOCOL_SEQUENCE_TIMEOUT') giveUp();
        throw error;
      }
    },
    async end() {
      if (!isBroken) await connection.end();
    },
  };
}
