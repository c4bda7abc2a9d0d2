import { toHex } from '../../../base/hex.ts';
import type { Random } from '../../../base/random.ts';
import type { TlsServerSettings } from '../../../base/tls.ts';
import { scramKey } from '../../controller/image/metadata-delta.ts';
import type { MetadataImage } from '../../controller/image/metadata-image.ts';
import { PlainServer, type SaslServer, ScramServer } from '../../protocol/sasl/sasl-server.ts';
import { type ScramMechanism, scramMechanismOf } from '../../protocol/sasl/scram.ts';
import { ConfigException } from '../config/config-exception.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import { jaasEntryOf, tlsIdentityOf, unsupported, usesSasl } from './peer-security.ts';
import type { SaslSettings } from './sasl-gate.ts';

/** Returns the SASL settings of a listener. Undefined if it does not use SASL. Throws ConfigException. */
export function saslSettingsOf(
  config: KafkaConfig,
  listenerName: string,
  { random, image }: { readonly random: Random; readonly image: () => MetadataImage },
): SaslSettings | undefined {
  if (!usesSasl(config.protocols.get(listenerName))) return undefined;
  const own = config.ofListener(listenerName);
  const mechanisms = new Map<string, () => SaslServer>();
  for (const name of own.list('sasl.enabled.mechanisms').map((each) => each.toUpperCase())) {
    const entry = jaasEntryOf(config, listenerName, name);
    const scram = scramMechanismOf(name);
    if (name === 'PLAIN') {
      mechanisms.set(name, () => new PlainServer((user) => entry.options.get(`user_${user}`)));
    } else if (scram !== undefined) {
      mechanisms.set(name, () => scramServer(scram, random, image));
    } else throw unsupported(name);
  }
  return {
    mechanisms,
    failureDelayMs: config.number('connection.failed.authentication.delay.ms'),
    sessionMsMax: own.number('connections.max.reauth.ms'),
    requestBytesMax: config.number('sasl.server.max.receive.size'),
  };
}

/** Returns the TLS settings of a listener. Undefined if it does not use SSL. Throws ConfigException. */
export function tlsServerOf(
  config: KafkaConfig,
  listenerName: string,
): TlsServerSettings | undefined {
  if (config.protocols.get(listenerName)?.endsWith('SSL') !== true) return undefined;
  const own = config.ofListener(listenerName);
  const identity = tlsIdentityOf(own);
  if (identity.key === undefined || identity.certificateChain === undefined) {
    throw new ConfigException(
      `Listener ${listenerName} uses SSL and needs a key and a certificate: set ssl.keystore.location`,
    );
  }
  const clientAuth = own.string('ssl.client.auth') as TlsServerSettings['clientAuth'];
  return { ...identity, clientAuth };
}

function scramServer(
  mechanism: ScramMechanism,
  random: Random,
  image: () => MetadataImage,
): SaslServer {
  const credentialOf = (name: string) =>
    image().scramCredentials.get(scramKey({ name, mechanism: mechanism.type }));
  return new ScramServer(mechanism, credentialOf, toHex(random.bytes(16)));
}
