/** The ports of a broker on this machine. */
export interface BrokerAddress {
  readonly nodeId: number;
  /** For clients. */
  readonly host: string;
  readonly clientPort: number;
  readonly controllerPort: number;
  /** For other brokers, if clients use an advertised address. */
  readonly internalPort?: number | undefined;
  readonly guestPort: number | undefined;
}

/** The brokers as guests know them: the first one is `host:port`, the second one `host:port+1`, and so on. */
export interface GuestListener {
  readonly host: string;
  readonly port: number;
}

const name = 'GUESTS';
const loginModule = 'org.apache.kafka.common.security.scram.ScramLoginModule';

/**
 * Returns the settings that add the listener to a broker. Guests log in with SCRAM-SHA-256 and may do only what ACLs
 * allow. Programs on this machine use the other listeners without a login and may do everything.
 */
export function guestProperties(
  { nodeId, clientPort, controllerPort, guestPort }: BrokerAddress,
  guests: GuestListener,
): Readonly<Record<string, string>> {
  const own = `PLAINTEXT://localhost:${clientPort}`;
  const prefix = `listener.name.${name.toLowerCase()}`;
  return {
    listeners: `${own},CONTROLLER://localhost:${controllerPort},${name}://localhost:${guestPort}`,
    'advertised.listeners': `${own},${name}://${guests.host}:${guests.port + nodeId - 1}`,
    'listener.security.protocol.map': `PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,${name}:SASL_PLAINTEXT`,
    [`${prefix}.sasl.enabled.mechanisms`]: 'SCRAM-SHA-256',
    [`${prefix}.scram-sha-256.sasl.jaas.config`]: `${loginModule} required;`,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  };
}
