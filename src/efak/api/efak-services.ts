import type { Clock } from '../../base/clock.ts';
import type { LoginLimiter } from '../access/login-limiter.ts';
import type { SessionStore } from '../access/session-store.ts';
import type { UserStore } from '../access/user-store.ts';
import type { Alerts } from '../alerts/alerts.ts';
import type { Monitor } from '../collect/monitor.ts';
import type { ThrottleKeeper } from '../moves/throttle-keeper.ts';
import type { SearchFor } from '../records/byte-search.ts';
import type { SchemaRegistry } from '../records/schema-registry.ts';
import type { KafkaConnect } from '../rest/kafka-connect.ts';
import type { AuditStore } from '../store/audit-store.ts';
import type { MetricStore } from '../store/metric-store.ts';

/** The services that the routes use. */
export interface EfakServices {
  readonly clock: Clock;
  readonly monitor: Monitor;
  readonly users: UserStore;
  readonly sessions: SessionStore;
  readonly limiter: LoginLimiter;
  readonly metrics: MetricStore;
  readonly audit: AuditStore;
  readonly alerts: Alerts;
  readonly throttles: ThrottleKeeper;
  /** By alias, for the clusters that have one. */
  readonly registries: ReadonlyMap<string, SchemaRegistry>;
  readonly connects: ReadonlyMap<string, KafkaConnect>;
  readonly searchFor: SearchFor;
  readonly queries: SqlQueries;
  /** From `efak.prometheus.token`. */
  readonly scrapeToken: string | undefined;
  readonly assets: WebAssets;
  /** From `efak.i18n.language`. Undefined: the browser's language. */
  readonly language: 'zh' | 'en' | undefined;
  /** Writes changed users to disk, so that they survive the end of the process. */
  persist(): Promise<void>;
  /** Logs a failure of the database. */
  onStoreError(error: unknown): void;
  /** From `efak.webui.proxies`. */
  readonly proxies: readonly string[];
}

/** The SQL queries over topics. */
export interface SqlQueries {
  running: number;
  /** From `efak.sql.topic.records.max`: how many records of each partition a query reads. */
  readonly recordsMax: number;
}

/** The page's files, read from `KE_HOME/web` when the server starts. */
export interface WebAssets {
  readonly script: Uint8Array<ArrayBuffer>;
  readonly style: Uint8Array<ArrayBuffer>;
}
