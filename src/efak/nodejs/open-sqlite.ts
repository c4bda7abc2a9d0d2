import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import {
  notSqliteError,
  type SqlDatabase,
  type SqlResult,
  type SqlRow,
  type SqlValue,
  StoreError,
} from '../store/sql-database.ts';

/** How long a statement waits for another program, such as a backup, that has locked the file. */
const busyTimeoutMs = 2_000;
const sqliteNotADatabase = 26;

/**
 * Opens or creates a database with the SQLite of Node 22.13 and later. Returns undefined if there is
 * none. Throws StoreError.
 *
 * The journal is SQLite's default, not a write-ahead log, so that the file alone has all committed
 * data. Users copy it, and Node 20 reads it with sql.js.
 */
export function openSqlite(path: string): SqlDatabase | undefined {
  const sqlite = process.getBuiltinModule?.('node:sqlite');
  if (sqlite === undefined || 'webcontainer' in process.versions) return undefined;
  let database: DatabaseSync | undefined;
  try {
    mkdirSync(dirname(path), { recursive: true });
    database = new sqlite.DatabaseSync(path);
    database.exec(`pragma busy_timeout = ${busyTimeoutMs}; select count(*) from sqlite_master`);
    return new FileDatabase(database, path);
  } catch (cause) {
    database?.close();
    if ((cause as { errcode?: number }).errcode === sqliteNotADatabase)
      throw notSqliteError(path, cause);
    throw new StoreError(`SQLite: cannot open ${path}: ${(cause as Error).message}`, { cause });
  }
}

class FileDatabase implements SqlDatabase {
  readonly dialect = 'sqlite';
  readonly #database: DatabaseSync;
  readonly #path: string;

  constructor(database: DatabaseSync, path: string) {
    this.#database = database;
    this.#path = path;
  }

  run(sql: string, values: readonly SqlValue[]): Promise<SqlResult> {
    try {
      const statement = this.#database.prepare(sql);
      return Promise.resolve(
        /^\s*(select|pragma)\b/i.test(sql)
          ? { rows: statement.all(...values) as SqlRow[], changedRows: 0 }
          : { rows: [], changedRows: Number(statement.run(...values).changes) },
      );
    } catch (cause) {
      const { message } = cause as Error;
      // On a full disk SQLite rolls back by itself. This error would hide that one.
      if (message.startsWith('cannot rollback - no transaction'))
        return Promise.resolve({ rows: [], changedRows: 0 });
      return Promise.reject(new StoreError(`SQLite: ${this.#path}: ${message}`, { cause }));
    }
  }

  /** Each commit has reached the disk. */
  async flush(): Promise<void> {}

  close(): Promise<void> {
    this.#database.close();
    return Promise.resolve();
  }
}
