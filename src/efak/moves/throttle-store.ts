import type { Kysely } from 'kysely';
import type { Tables } from '../store/schema.ts';

/** A setting that EFAK has changed to throttle a move. */
export type Throttle = Tables['ke_throttles'];

/** Remembers what the settings were before, so that EFAK can restore them also after a restart. */
export class ThrottleStore {
  readonly #db: Kysely<Tables>;

  constructor(db: Kysely<Tables>) {
    this.#db = db;
  }

  all(): Promise<readonly Throttle[]> {
    return this.#db
      .selectFrom('ke_throttles')
      .select(['cluster', 'kind', 'name', 'setting', 'rate', 'earlier'])
      .execute();
  }

  async add(throttle: Throttle): Promise<void> {
    await this.#db.insertInto('ke_throttles').values(throttle).execute();
  }

  async setRate({ cluster, kind, name, setting }: Throttle, rate: string): Promise<void> {
    await this.#db
      .updateTable('ke_throttles')
      .set({ rate })
      .where((where) => where.and({ cluster, kind, name, setting }))
      .execute();
  }

  async remove({ cluster, kind, name, setting }: Throttle): Promise<void> {
    await this.#db
      .deleteFrom('ke_throttles')
      .where((where) => where.and({ cluster, kind, name, setting }))
      .execute();
  }
}
