import {
  type ClientProperties,
  readCommonConfig,
} from '../../kafka/client/connection/client-config.ts';
import { ConfigError } from '../../kafka/client/connection/client-errors.ts';
import type { ConfigNote, Settings } from './settings.ts';

const loginKeys = [
  'sasl.mechanism',
  'sasl.jaas.config',
  'sasl.login.callback.handler.class',
  'sasl.oauthbearer.token.endpoint.url',
];

/** Returns the settings for a cluster's Kafka clients. Notes an error if a client would refuse them. */
export function readClient(
  properties: Settings,
  alias: string,
  notes: ConfigNote[],
): ClientProperties | undefined {
  const prefix = `${alias}.efak.`;
  const read = (key: string) => properties[prefix + key];
  const hasLogin = read('sasl.enable') === 'true';
  const loginProtocol = read('sasl.protocol') || 'SASL_PLAINTEXT';
  if (hasLogin && !/^SASL_(PLAINTEXT|SSL)$/.test(loginProtocol)) {
    const text = `${prefix}sasl.protocol: expected SASL_PLAINTEXT or SASL_SSL`;
    notes.push({ level: 'ERROR', text });
  }
  const hasTls = read('ssl.enable') === 'true' || (hasLogin && loginProtocol === 'SASL_SSL');
  const protocol = `${hasLogin ? 'SASL_' : ''}${hasTls ? 'SSL' : 'PLAINTEXT'}`;
  const servers = settingsAfter(properties, prefix, ['bootstrap.servers']);
  const client: ClientProperties = {
    ...servers,
    ...(protocol !== 'PLAINTEXT' && { 'security.protocol': protocol }),
    ...(hasLogin && {
      'sasl.mechanism': 'SCRAM-SHA-256',
      ...settingsAfter(properties, prefix, loginKeys),
    }),
    ...(hasTls && tlsOf(properties, prefix)),
  };
  try {
    // A login from a JAAS file is checked when the file has been read.
    checkClient(hasLogin && !client['sasl.jaas.config'] ? servers : client);
    return client;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    notes.push({ level: 'ERROR', text: `${alias}: ${error.message}` });
    return undefined;
  }
}

/** Throws ConfigError. */
export function checkClient(client: ClientProperties): void {
  readCommonConfig({ 'bootstrap.servers': 'from-zookeeper:9092', ...client }, { clientId: 'efak' });
}

/** Returns the `ssl.*` settings that follow the prefix. */
export function tlsOf(properties: Settings, prefix: string): ClientProperties {
  const read = (key: string) => properties[`${prefix}ssl.${key}`];
  const all = {
    'ssl.truststore.location': read('truststore.location'),
    'ssl.truststore.password': read('truststore.password'),
    'ssl.truststore.type': read('truststore.type'),
    'ssl.truststore.certificates': read('truststore.certificates'),
    'ssl.endpoint.identification.algorithm': read('endpoint.identification.algorithm'),
    'ssl.keystore.location': read('keystore.location'),
    'ssl.keystore.password': read('keystore.password'),
    'ssl.keystore.type': read('keystore.type'),
    'ssl.keystore.key': read('keystore.key'),
    'ssl.keystore.certificate.chain': read('keystore.certificate.chain'),
    'ssl.key.password': read('key.password'),
  };
  // An empty algorithm has a meaning: the name in the server's certificate is not checked.
  return Object.fromEntries(
    Object.entries(all).flatMap(([key, value]) =>
      value || (value === '' && key.endsWith('.algorithm')) ? [[key, value]] : [],
    ),
  );
}

/** Returns those of the keys that are set after the prefix. */
function settingsAfter(
  properties: Settings,
  prefix: string,
  keys: readonly string[],
): ClientProperties {
  const entries = keys.map((key) => [key, properties[prefix + key] ?? ''] as const);
  return Object.fromEntries(entries.filter(([, value]) => value !== ''));
}
