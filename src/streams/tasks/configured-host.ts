import { ConfigError } from '../../kafka/client/connection/client-errors.ts';
import type { StreamsProperties } from './streams-config.ts';
import type { StreamsHost } from './streams-host.ts';

const methods = {
  DEBUG: 'debug',
  INFO: 'info',
  WARN: 'warn',
  ERROR: 'error',
  FATAL: 'error',
} as const;

/** Returns the host with the application's own logger and token callback. Throws ConfigError. */
export function configuredHost(host: StreamsHost, properties: StreamsProperties): StreamsHost {
  const { 'streams.logger': logger, 'sasl.oauthbearer.token.callback': tokenCallback } = properties;
  if (logger === undefined && tokenCallback === undefined) return host;
  if (tokenCallback !== undefined && typeof tokenCallback !== 'function') {
    throw new ConfigError(
      'Invalid value for configuration sasl.oauthbearer.token.callback: expected a function',
    );
  }
  const withToken = { ...host, ...(tokenCallback && { tokenCallback }) };
  if (logger === undefined) return withToken;
  if (typeof logger?.warn !== 'function' || typeof logger.error !== 'function') {
    throw new ConfigError(
      'Invalid value for configuration streams.logger: expected an object with the methods warn and error, such as console',
    );
  }
  return {
    ...withToken,
    logger: { log: (level, source, message) => logger[methods[level]]?.(`${message} (${source})`) },
    fail: (error) => host.fail(error, (text) => logger.error(text)),
  };
}
