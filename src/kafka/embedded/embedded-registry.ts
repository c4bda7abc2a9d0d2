import type { ClientPorts } from '../client/connection/client-ports.ts';

export interface RegistryOptions {
  /** The default is 127.0.0.1. The registry has no logins. */
  readonly host?: string;
  /** By default, a free port. */
  readonly port?: number;
}

/** Starts a schema registry on a running Kafka, if one is wanted. The returned `stop` stops both. */
export async function withRegistry<Kafka extends { stop(): Promise<void> }>(
  kafka: Kafka,
  ports: ClientPorts,
  client: Readonly<Record<string, string>>,
  wanted: RegistryOptions | boolean | undefined,
): Promise<Kafka & { readonly schemaRegistryUrl?: string }> {
  if (!wanted) return kafka;
  const { host = '127.0.0.1', port = 0 } = wanted === true ? {} : wanted;
  const { readRegistryConfig } = await import('../registry/registry-config.ts');
  const { startRegistry } = await import('../registry/start-registry.ts');
  const config = { ...readRegistryConfig({}), client, address: { host, port } };
  const registry = await startRegistry(ports, config);
  return {
    ...kafka,
    schemaRegistryUrl: `http://${host.includes(':') ? `[${host}]` : host}:${registry.port}`,
    stop: () => registry.stop().then(kafka.stop),
  };
}
