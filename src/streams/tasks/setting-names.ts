import type { Logger } from '../../base/logger.ts';
import { clientNames, unknownSettingWarning } from '../../client/connection/setting-names.ts';
import { prefixes } from './thread-clients.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** The names in `StreamsConfig` of Kafka 3.8.0 that no client has. */
const streamsNames = words(`
  acceptable.recovery.lag application.id application.server buffered.records.per.partition
  built.in.metrics.version cache.max.bytes.buffering commit.interval.ms default.client.supplier
  default.deserialization.exception.handler default.dsl.store default.key.serde
  default.list.key.serde.inner default.list.key.serde.type default.list.value.serde.inner
  default.list.value.serde.type default.production.exception.handler default.timestamp.extractor
  default.value.serde dsl.store.suppliers.class max.task.idle.ms max.warmup.replicas
  num.standby.replicas num.stream.threads poll.ms probing.rebalance.interval.ms
  processing.guarantee rack.aware.assignment.non_overlap_cost rack.aware.assignment.strategy
  rack.aware.assignment.tags rack.aware.assignment.traffic_cost repartition.purge.interval.ms
  replication.factor rocksdb.config.setter state.cleanup.delay.ms state.dir
  statestore.cache.max.bytes task.assignor.class task.timeout.ms topology.optimization
  upgrade.from window.size.ms windowed.inner.class.serde
  windowstore.changelog.additional.retention.ms
`);

const ownNames = ['undefined.as'];

/** The broker checks topic settings. Java's internal settings start with two underscores. */
const unchecked = /^(topic\.|client\.tag\.|__)/;

/** Logs a warning for each unknown name. It is no error, because processors can read their own settings. */
export function warnOfUnknownSettings(properties: object, logger: Logger | undefined): void {
  for (const name of Object.keys(properties)) {
    const prefix = prefixes.find((each) => name.startsWith(each)) ?? '';
    const known = prefix === '' ? [...streamsNames, ...ownNames, ...clientNames] : clientNames;
    const own = name.slice(prefix.length);
    if (unchecked.test(name) || known.includes(own)) continue;
    const message = unknownSettingWarning(own, known, prefix);
    logger?.log('WARN', 'org.apache.kafka.streams.StreamsConfig', message);
  }
}
