import type { BrokerAddress } from './guest-listener.ts';

export interface AdvertisedAddress {
  readonly host: string;
  /** The port of the first broker. The others follow it. By default, the port that each broker listens on. */
  readonly port?: number | undefined;
}

type Properties = Readonly<Record<string, string>>;

/** Returns the `host:port` at which clients reach a broker. */
export function advertisedBy(
  { nodeId, host, clientPort }: BrokerAddress,
  advertised: AdvertisedAddress = { host },
): string {
  const port = advertised.port === undefined ? clientPort : advertised.port + nodeId - 1;
  return `${advertised.host}:${port}`;
}

/**
 * Returns a broker's settings with the advertised address. This machine may not be able to reach that
 * address, so brokers get a listener on loopback for each other. It has the same security settings.
 */
export function withAdvertised(
  properties: Properties,
  address: BrokerAddress,
  advertised: AdvertisedAddress | undefined,
): Properties {
  if (advertised === undefined) return properties;
  const internal = `INTERNAL://localhost:${address.internalPort}`;
  const protocols =
    properties['listener.security.protocol.map'] ?? 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT';
  const protocol = /(?:^|,)\s*PLAINTEXT:\s*(\w+)/i.exec(protocols)?.[1];
  const outer = properties['advertised.listeners']?.replace(
    /\bPLAINTEXT:[^,]*/,
    () => `PLAINTEXT://${advertisedBy(address, advertised)}`,
  );
  const copied = Object.entries(properties).map(([name, value]) => [
    name.replace('listener.name.plaintext.', 'listener.name.internal.'),
    value,
  ]);
  return {
    ...Object.fromEntries(copied),
    ...properties,
    listeners: `${properties['listeners']},${internal}`,
    'advertised.listeners': `${outer},${internal}`,
    'listener.security.protocol.map': `${protocols},INTERNAL:${protocol}`,
    'inter.broker.listener.name': 'INTERNAL',
  };
}
