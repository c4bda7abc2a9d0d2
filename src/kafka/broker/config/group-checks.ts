import { requireConfig } from './config-exception.ts';

interface GroupSettings {
  list(name: string): readonly string[];
  number(name: string): number;
}

export function isConsumerProtocol(protocol: string): boolean {
  return protocol.toLowerCase() === 'consumer';
}

/** Checks the settings of group coordinators with Kafka's messages. Throws ConfigException. */
export function checkGroups(config: GroupSettings): void {
  const protocols = config.list('group.coordinator.rebalance.protocols');
  requireConfig(
    protocols.some((protocol) => protocol.toLowerCase() === 'classic'),
    "Disabling the 'classic' protocol is not supported.",
  );
  checkRange(config, {
    name: 'group.consumer.heartbeat.interval.ms',
    min: 'group.consumer.min.heartbeat.interval.ms',
    max: 'group.consumer.max.heartbeat.interval.ms',
  });
  checkRange(config, {
    name: 'group.consumer.session.timeout.ms',
    min: 'group.consumer.min.session.timeout.ms',
    max: 'group.consumer.max.session.timeout.ms',
  });
}

function checkRange(
  config: GroupSettings,
  { name, min, max }: { readonly name: string; readonly min: string; readonly max: string },
): void {
  const value = config.number(name);
  requireConfig(
    config.number(min) <= config.number(max),
    `${max} must be greater than or equals to ${min}`,
  );
  requireConfig(config.number(min) <= value, `${name} must be greater than or equals to ${min}`);
  requireConfig(value <= config.number(max), `${name} must be less than or equals to ${max}`);
}
