import { serveHttp } from '../../base/http/http-server.ts';
import type { ClientPorts } from '../client/connection/client-ports.ts';
import { KafkaStore } from './kafka-store.ts';
import type { RegistryConfig } from './registry-config.ts';
import { registryHandler } from './registry-handler.ts';

export interface RunningRegistry {
  readonly port: number;
  stop(): Promise<void>;
}

export const logSource = 'SchemaRegistryMain';
/** Well above a schema's limit, so that an oversized schema gets the API's own error. */
const bodyBytesMax = 4 * 2 ** 20;

/** Resolves when the registry has read its topic and listens. Rejects with ClientError, NetworkError or RegistryError. */
export async function startRegistry(
  ports: ClientPorts,
  config: RegistryConfig,
): Promise<RunningRegistry> {
  const warn = (message: string) => ports.logger?.log('WARN', logSource, message);
  const store = new KafkaStore(ports, config, warn);
  try {
    await store.open();
    const server = await serveHttp({
      ...ports,
      address: config.address,
      limits: { bodyBytesMax },
      handler: registryHandler(store, config.address.host, warn),
      onError: (error) => ports.logger?.log('ERROR', logSource, 'Request failed', error),
    });
    return { port: server.address.port, stop: () => server.close().then(() => store.close()) };
  } catch (error) {
    await store.close();
    throw error;
  }
}
