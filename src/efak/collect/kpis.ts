export type KpiUnit =
  | 'records-per-second'
  | 'bytes-per-second'
  | 'requests-per-second'
  | 'changes-per-second'
  | 'bytes'
  | 'percent'
  | 'count';

/** A number about a broker, computed from one metric. */
export interface Kpi {
  readonly unit: KpiUnit;
  /** The metric's possible names, in lower case. The first one that a broker has is used. */
  readonly metrics: readonly string[];
  /** Multiplies the metric. 1 by default. */
  readonly factor?: number;
}

const topics = 'kafka_server_brokertopicmetrics';
const replicas = 'kafka_server_replicamanager';
const controller = 'kafka_controller_kafkacontroller';
const system = 'java_lang_operatingsystem';

/**
 * EFAK's 14 KPIs with EFAK's names, then six that EFAK 3.0.2 lacks. Metrics that end in `_total` are
 * shown as growth per second.
 */
export const kpis = {
  message_in: { unit: 'records-per-second', metrics: [`${topics}_messagesin_total`] },
  byte_in: { unit: 'bytes-per-second', metrics: [`${topics}_bytesin_total`] },
  byte_out: { unit: 'bytes-per-second', metrics: [`${topics}_bytesout_total`] },
  byte_rejected: { unit: 'bytes-per-second', metrics: [`${topics}_bytesrejected_total`] },
  failed_fetch_request: {
    unit: 'requests-per-second',
    metrics: [`${topics}_failedfetchrequests_total`],
  },
  failed_produce_request: {
    unit: 'requests-per-second',
    metrics: [`${topics}_failedproducerequests_total`],
  },
  produce_message_conversions: {
    unit: 'records-per-second',
    metrics: [`${topics}_producemessageconversions_total`],
  },
  total_fetch_requests: {
    unit: 'requests-per-second',
    metrics: [`${topics}_totalfetchrequests_total`],
  },
  total_produce_requests: {
    unit: 'requests-per-second',
    metrics: [`${topics}_totalproducerequests_total`],
  },
  replication_bytes_in: {
    unit: 'bytes-per-second',
    metrics: [`${topics}_replicationbytesin_total`],
  },
  replication_bytes_out: {
    unit: 'bytes-per-second',
    metrics: [`${topics}_replicationbytesout_total`],
  },
  os_total_memory: {
    unit: 'bytes',
    metrics: [`${system}_totalmemorysize`, `${system}_totalphysicalmemorysize`],
  },
  os_free_memory: {
    unit: 'bytes',
    metrics: [`${system}_freememorysize`, `${system}_freephysicalmemorysize`],
  },
  cpu_used: { unit: 'percent', metrics: ['process_cpu_seconds_total'], factor: 100 },
  process_memory: { unit: 'bytes', metrics: ['process_resident_memory_bytes'] },
  isr_shrinks: { unit: 'changes-per-second', metrics: [`${replicas}_isrshrinks_total`] },
  isr_expands: { unit: 'changes-per-second', metrics: [`${replicas}_isrexpands_total`] },
  under_replicated: { unit: 'count', metrics: [`${replicas}_underreplicatedpartitions`] },
  offline_partitions: { unit: 'count', metrics: [`${controller}_offlinepartitionscount`] },
  active_controller: { unit: 'count', metrics: [`${controller}_activecontrollercount`] },
} as const satisfies Readonly<Record<string, Kpi>>;

export type KpiId = keyof typeof kpis;
export const kpiIds = Object.keys(kpis) as readonly KpiId[];

export function isKpi(name: string): name is KpiId {
  return Object.hasOwn(kpis, name);
}
