import type { ClientProperties } from '../client/connection/client-config.ts';
import type { ClientPorts } from '../client/connection/client-ports.ts';
import { Consumer } from '../client/consumer/consumer.ts';
import { warnOfUnknownSettings } from './tool-settings.ts';

/** Creates the consumer of a tool. Throws ConfigError. */
export function toolConsumer(ports: ClientPorts, properties: ClientProperties): Consumer {
  warnOfUnknownSettings(ports, ['consumer'], properties);
  return new Consumer(ports, properties);
}
