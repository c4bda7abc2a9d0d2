import type { ProgramContext } from '../../base/program.ts';
import { codecsFor } from '../tools/tool.ts';
import { errorLogger } from './error-logger.ts';

export interface RegistryOptions {
  /** The default is 127.0.0.1. The registry has no logins. */
  readonly host?: string;
  /** By default, a free port. */
  readonly port?: number;
}

type Properties = Readonly<Record<string, string>>;

/** Starts a schema registry on a running Kafka, if one is wanted. The returned `stop` stops both. */
export async function withRegistry<Kafka extends { stop(): Promise<void> }>(
  kafka: Kafka,
  ctx: ProgramContext,
  client: Properties,
  wanted: RegistryOptions | boolean | undefined,
): Promise<Kafka & { readonly schemaRegistryUrl?: string }> {
  if (!wanted) return kafka;
  const { url, stop } = await runRegistry(ctx, client, wanted === true ? {} : wanted);
  return { ...kafka, schemaRegistryUrl: url, stop: () => stop().then(kafka.stop) };
}

/**
 * Starts a schema registry in this process. `client` has the properties of a Kafka client, and `settings` those of
 * `schema-registry.properties`. Rejects with ClientError, NetworkError or RegistryError.
 */
export async function runRegistry(
  ctx: ProgramContext,
  client: Properties,
  { host = '127.0.0.1', port = 0 }: RegistryOptions,
  settings: Properties = {},
): Promise<{ readonly url: string; stop(): Promise<void> }> {
  const { readRegistryConfig } = await import('../registry/registry-config.ts');
  const { logSource, startRegistry } = await import('../registry/start-registry.ts');
  const { network, clock, scheduler, random } = ctx;
  const logger = errorLogger(ctx, 'Schema registry', logSource);
  const registry = await startRegistry(
    { network, clock, scheduler, random, logger, codecs: codecsFor(ctx) },
    { ...readRegistryConfig(settings), client, address: { host, port } },
  );
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${registry.port}`,
    stop: registry.stop,
  };
}
