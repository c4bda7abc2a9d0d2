import { groupConfigValue } from '../../controller/configs/group-config-validation.ts';
import type { Controller } from '../../controller/controller.ts';
import { configOverrides, configResourceTypes } from '../../controller/image/metadata-image.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import type { Isolation } from '../replication/partition-types.ts';

export interface ShareGroupConfig {
  readonly autoOffsetReset: string;
  readonly isolation: Isolation;
  readonly deliveryCountLimit: number;
  readonly lockDurationMs: number;
  readonly recordLocksMax: number;
  readonly allowsRenewal: boolean;
  readonly heartbeatIntervalMs: number;
  readonly sessionTimeoutMs: number;
}

export type ShareGroupConfigOf = (groupId: string) => ShareGroupConfig;

/** Returns a function that looks up a group's current settings. It parses them only after a change. */
export function shareGroupConfigSource(
  controller: Controller,
  { properties }: KafkaConfig,
): ShareGroupConfigOf {
  const parsed = new WeakMap<object, ShareGroupConfig>();
  return (groupId) => {
    const own = configOverrides(controller.image, configResourceTypes.GROUP, groupId);
    const config = parsed.get(own) ?? parse((name) => groupConfigValue(name, own, properties));
    parsed.set(own, config);
    return config;
  };
}

function parse(textOf: (name: string) => string): ShareGroupConfig {
  return {
    autoOffsetReset: textOf('share.auto.offset.reset'),
    isolation:
      textOf('share.isolation.level') === 'read_committed' ? 'committed' : 'high-watermark',
    deliveryCountLimit: Number(textOf('share.delivery.count.limit')),
    lockDurationMs: Number(textOf('share.record.lock.duration.ms')),
    recordLocksMax: Number(textOf('share.partition.max.record.locks')),
    allowsRenewal: textOf('share.renew.acknowledge.enable').toLowerCase() === 'true',
    heartbeatIntervalMs: Number(textOf('share.heartbeat.interval.ms')),
    sessionTimeoutMs: Number(textOf('share.session.timeout.ms')),
  };
}
