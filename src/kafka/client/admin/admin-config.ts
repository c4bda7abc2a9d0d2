import {
  type ClientProperties,
  type CommonConfig,
  ConfigReader,
  readCommonConfig,
} from '../connection/client-config.ts';

export interface AdminConfig extends CommonConfig {
  readonly apiTimeoutMs: number;
}

/** Reads an admin client's settings, with Kafka 3.8's defaults. Throws ConfigError. */
export function readAdminConfig(properties: ClientProperties): AdminConfig {
  const reader = new ConfigReader(properties);
  const common = readCommonConfig(properties, { clientId: 'adminclient-1' });
  return {
    ...common,
    apiTimeoutMs: reader.integer(
      'default.api.timeout.ms',
      Math.max(60_000, common.requestTimeoutMs),
      0,
    ),
    callRetries: reader.integer('retries', 2_147_483_647, 0),
  };
}
