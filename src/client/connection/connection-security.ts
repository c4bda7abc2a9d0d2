import type { TlsClientSettings } from '../../base/tls.ts';
import { JaasError, parseJaasConfig } from '../../protocol/sasl/jaas-config.ts';
import type { SaslCredentials } from '../../protocol/sasl/sasl-client.ts';
import { scramMechanismOf } from '../../protocol/sasl/scram.ts';
import { ConfigError } from './client-errors.ts';
import { readTlsIdentity } from './tls-settings.ts';

/** How a connection is encrypted and authenticated. Without values it is plain text. */
export interface ConnectionSecurity {
  readonly sasl?: SaslCredentials | undefined;
  readonly tls?: TlsClientSettings | undefined;
}

export const plaintext: ConnectionSecurity = {};

/** Reads settings. `ConfigReader` implements it. */
interface SettingsReader {
  has(key: string): boolean;
  string(key: string, defaultValue: string): string;
  oneOf<const T extends string>(key: string, values: readonly T[], defaultValue: T): T;
}

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;

/** Reads `security.protocol`, `sasl.mechanism` and `sasl.jaas.config`. Throws ConfigError. */
export function readSecurity(reader: SettingsReader): ConnectionSecurity {
  const given = reader.string('security.protocol', 'PLAINTEXT').trim().toUpperCase();
  const protocol =
    protocols.find((each) => each === given) ??
    reader.oneOf('security.protocol', protocols, 'PLAINTEXT');
  if (protocol === 'PLAINTEXT') return plaintext;
  return {
    sasl: protocol.startsWith('SASL_') ? readCredentials(reader) : undefined,
    tls: protocol.endsWith('SSL') ? readTls(reader) : undefined,
  };
}

function readTls(reader: SettingsReader): TlsClientSettings {
  const read = (name: string) => (reader.has(name) ? reader.string(name, '') : undefined);
  const refuse = (reason: string): never => {
    throw new ConfigError(reason);
  };
  const checksHostName = read('ssl.endpoint.identification.algorithm') !== '';
  return { ...readTlsIdentity(read, refuse), checksHostName };
}

function readCredentials(reader: SettingsReader): SaslCredentials {
  const mechanism = reader.string('sasl.mechanism', 'GSSAPI');
  if (mechanism !== 'PLAIN' && scramMechanismOf(mechanism) === undefined) {
    throw new ConfigError(
      `Invalid value ${mechanism} for configuration sasl.mechanism: this client supports PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512`,
    );
  }
  if (!reader.has('sasl.jaas.config')) {
    throw new ConfigError(
      "Could not find a 'KafkaClient' entry in the JAAS configuration. Set sasl.jaas.config",
    );
  }
  const { options } = jaasEntry(reader.string('sasl.jaas.config', ''));
  const username = options.get('username');
  const password = options.get('password');
  if (username === undefined || password === undefined) {
    throw new ConfigError('sasl.jaas.config needs the options username and password');
  }
  return { mechanism, username, password };
}

function jaasEntry(text: string) {
  try {
    return parseJaasConfig(text);
  } catch (error) {
    if (!(error instanceof JaasError)) throw error;
    throw new ConfigError(`Invalid value for configuration sasl.jaas.config: ${error.message}`, {
      cause: error,
    });
  }
}
