import {
  CompiledQuery,
  type DatabaseConnection,
  type DatabaseIntrospector,
  type Dialect,
  type DialectAdapter,
  type Driver,
  type Kysely,
  MysqlAdapter,
  MysqlIntrospector,
  MysqlQueryCompiler,
  type QueryCompiler,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely';
import type { SqlDatabase, SqlValue } from './sql-database.ts';

/**
 * Kysely over the database port. It gives typed queries and quotes names such as `key` and `group`
 * for each database.
 */
export function dialectFor(database: SqlDatabase): Dialect {
  const isMysql = database.dialect === 'mysql';
  return {
    createAdapter: (): DialectAdapter => (isMysql ? new MysqlAdapter() : new SqliteAdapter()),
    createDriver: () => new PortDriver(database),
    createIntrospector: (db: Kysely<unknown>): DatabaseIntrospector =>
      isMysql ? new MysqlIntrospector(db) : new SqliteIntrospector(db),
    createQueryCompiler: (): QueryCompiler =>
      isMysql ? new MysqlQueryCompiler() : new SqliteQueryCompiler(),
  };
}

/** Uses one connection. Other statements wait until a transaction is over. */
class PortDriver implements Driver {
  readonly #database: SqlDatabase;
  readonly #waiting: (() => void)[] = [];
  #isTaken = false;

  constructor(database: SqlDatabase) {
    this.#database = database;
  }

  async init(): Promise<void> {}

  async acquireConnection(): Promise<DatabaseConnection> {
    while (this.#isTaken) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    this.#isTaken = true;
    return new PortConnection(this.#database);
  }

  async beginTransaction(connection: DatabaseConnection): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw('begin'));
  }

  async commitTransaction(connection: DatabaseConnection): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw('commit'));
  }

  async rollbackTransaction(connection: DatabaseConnection): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw('rollback'));
  }

  releaseConnection(): Promise<void> {
    this.#isTaken = false;
    this.#waiting.shift()?.();
    return Promise.resolve();
  }

  destroy(): Promise<void> {
    return this.#database.close();
  }
}

class PortConnection implements DatabaseConnection {
  readonly #database: SqlDatabase;

  constructor(database: SqlDatabase) {
    this.#database = database;
  }

  async executeQuery<R>({ sql, parameters }: CompiledQuery): Promise<QueryResult<R>> {
    const { rows, changedRows } = await this.#database.run(sql, parameters as SqlValue[]);
    return { rows: rows as R[], numAffectedRows: BigInt(changedRows) };
  }

  streamQuery(): AsyncIterableIterator<never> {
    throw new TypeError('results are not streamed');
  }
}
