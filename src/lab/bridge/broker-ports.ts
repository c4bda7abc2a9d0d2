import type { SocketAddress } from '../../base/network.ts';

export const loopback = '127.0.0.1';
export const brokersMax = 6;

/** Gives each broker of the lab one of the ports after the bootstrap port. */
export class BrokerPorts {
  readonly #bootstrapPort: number;
  /** By node id. The broker that was named longest ago comes first. */
  readonly #brokers = new Map<number, { port: number; advertised: SocketAddress }>();

  constructor(bootstrapPort: number) {
    this.#bootstrapPort = bootstrapPort;
  }

  /** Always returns a port of the bridge, whatever the broker advertises. */
  rename(nodeId: number, { host, port }: SocketAddress): SocketAddress {
    const own = this.#brokers.get(nodeId)?.port ?? this.#takePort();
    this.#brokers.delete(nodeId);
    this.#brokers.set(nodeId, { port: own, advertised: { host, port } });
    return { host: loopback, port: own };
  }

  /** Returns undefined for a port without a broker of its own. Any broker serves a client there. */
  advertisedAt(port: number): SocketAddress | undefined {
    return [...this.#brokers.values()].find((each) => each.port === port)?.advertised;
  }

  /** Brokers of earlier labs give up their ports. */
  #takePort(): number {
    const [oldest] = this.#brokers;
    if (oldest === undefined || this.#brokers.size < brokersMax)
      return this.#bootstrapPort + 1 + this.#brokers.size;
    this.#brokers.delete(oldest[0]);
    return oldest[1].port;
  }
}
