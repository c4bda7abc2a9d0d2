import type { Kysely, Selectable } from 'kysely';
import type { Tables } from './schema.ts';

export type AuditEntry = Omit<Selectable<Tables['ke_audit']>, 'id'>;

const textLengthMax = 1_000;
const entriesMax = 100_000;
const waitingMax = 1_000;

/** Stores which user changed what, and the result. */
export class AuditStore {
  readonly #db: Kysely<Tables>;
  readonly #waiting: { readonly id: number | undefined; readonly entry: AuditEntry }[] = [];

  constructor(db: Kysely<Tables>) {
    this.#db = db;
  }

  /** Returns the id of the entry. */
  add(entry: AuditEntry): Promise<number> {
    const action = shortened(entry.action);
    const detail = shortened(entry.detail);
    const reason = shortened(entry.reason);
    return this.#db.transaction().execute(async (db) => {
      await db
        .insertInto('ke_audit')
        .values({ ...entry, action, detail, reason })
        .execute();
      const { id } = await db
        .selectFrom('ke_audit')
        .select(({ fn }) => fn.max('id').as('id'))
        .executeTakeFirstOrThrow();
      await db
        .deleteFrom('ke_audit')
        .where('id', '<=', id - entriesMax)
        .execute();
      return id;
    });
  }

  /**
   * Stores the result of the entry `id`, or a new entry without one. If the database is down, the
   * entry waits in memory for `catchUp`.
   */
  async finish(id: number | undefined, entry: AuditEntry): Promise<void> {
    if (id !== undefined || this.#waiting.length < waitingMax) this.#waiting.push({ id, entry });
    await this.catchUp();
  }

  /** Writes the entries that wait for the database. Rejects with StoreError. */
  async catchUp(): Promise<void> {
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      const { id, entry } = next;
      try {
        if (id === undefined) await this.add(entry);
        else
          await this.#db
            .updateTable('ke_audit')
            .set({ status: entry.status, reason: shortened(entry.reason) })
            .where('id', '=', id)
            .execute();
      } catch (error) {
        this.#waiting.unshift(next);
        throw error;
      }
    }
  }

  /** Returns the last entries, newest first. */
  latest(limit: number): Promise<readonly AuditEntry[]> {
    return this.#db
      .selectFrom('ke_audit')
      .select(['at_ms', 'username', 'host', 'action', 'detail', 'status', 'reason'])
      .orderBy('id', 'desc')
      .limit(limit)
      .execute();
  }
}

/** Fits a text into its column. Without the mark, half an offset would look like a whole one. */
function shortened(text: string): string {
  return text.length <= textLengthMax ? text : `${text.slice(0, textLengthMax - 1)}…`;
}
