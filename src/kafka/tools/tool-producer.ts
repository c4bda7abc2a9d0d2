import type { ClientProperties } from '../client/connection/client-config.ts';
import { ConfigError } from '../client/connection/client-errors.ts';
import type { ClientPorts } from '../client/connection/client-ports.ts';
import type { ClientKind } from '../client/connection/setting-names.ts';
import { partitionerClasses } from '../client/connection/unused-settings.ts';
import { Producer } from '../client/producer/producer.ts';
import { warnOfUnknownSettings } from './tool-settings.ts';

/**
 * Creates the producer of a tool. `sharedWith` lists the tool's other clients that get the same
 * properties. Throws ConfigError if Kafka has no such `partitioner.class`.
 */
export function toolProducer(
  ports: ClientPorts,
  properties: ClientProperties,
  sharedWith: readonly ClientKind[] = [],
): Producer {
  const name = properties['partitioner.class']?.trim();
  if (name !== undefined && !Object.values<string>(partitionerClasses).includes(name)) {
    throw new ConfigError(
      `Invalid value ${name} for configuration partitioner.class: Class ${name} could not be found.`,
    );
  }
  warnOfUnknownSettings(ports, ['producer', ...sharedWith], properties);
  return new Producer(ports, properties);
}
