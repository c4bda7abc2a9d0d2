import {
  type SqlDatabase,
  type SqlResult,
  type SqlRow,
  type SqlValue,
  StoreError,
} from './sql-database.ts';

/** The part of a MySQL client that we use. `query` escapes the values. */
export interface MysqlConnection {
  query(sql: string, values: readonly SqlValue[]): Promise<MysqlAnswer>;
  isBroken(): boolean;
  end(): Promise<void>;
}

export type MysqlAnswer = readonly SqlRow[] | { readonly affectedRows: number };

/** MySQL or MariaDB over one connection. Reconnects after the connection breaks. */
export class MysqlDatabase implements SqlDatabase {
  readonly dialect = 'mysql';
  readonly #connect: () => Promise<MysqlConnection>;
  #connection: MysqlConnection | undefined;
  #isInTransaction = false;

  constructor(connect: () => Promise<MysqlConnection>) {
    this.#connect = connect;
  }

  async run(sql: string, values: readonly SqlValue[]): Promise<SqlResult> {
    // On a new connection, the rest of a transaction would be committed without its start.
    if (this.#connection?.isBroken() && !this.#isInTransaction) this.#connection = undefined;
    if (sql === 'commit' || sql === 'rollback') this.#isInTransaction = false;
    try {
      this.#connection ??= await this.#connect();
      const answer = await this.#connection.query(sql, values);
      if (sql === 'begin') this.#isInTransaction = true;
      if ('affectedRows' in answer) return { rows: [], changedRows: answer.affectedRows };
      return { rows: answer, changedRows: 0 };
    } catch (cause) {
      throw new StoreError(`MySQL: ${(cause as Error).message}`, { cause });
    }
  }

  /** Nothing to do: the server has already stored committed data. */
  flush(): Promise<void> {
    return Promise.resolve();
  }

  async close(): Promise<void> {
    await this.#connection?.end();
  }
}
