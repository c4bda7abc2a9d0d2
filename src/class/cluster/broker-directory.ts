import type { Disposable } from '../../base/disposable.ts';
import type { SocketAddress } from '../../base/network.ts';
import { randomBelow } from '../../base/random.ts';
import type { Admin } from '../../kafka/client/admin/admin.ts';
import type { BrokerInfo } from '../../kafka/client/connection/client-metadata.ts';
import { bootstrapPort, brokersMax, clusterHost } from './cluster-address.ts';

const refreshMs = 5_000;

/**
 * Gives each broker of the class's cluster a port on the host `classroom`. Only the server's own client adds brokers, so
 * a learner cannot make the bridge connect to another host.
 */
export class BrokerDirectory implements Disposable {
  readonly #admin: Admin;
  /** By node id, in the order of the ports. A broker that is down keeps its port. */
  readonly #brokers = new Map<number, BrokerInfo>();
  #timer: Disposable | undefined;
  #isDisposed = false;

  private constructor(admin: Admin) {
    this.#admin = admin;
  }

  /** Rejects with a ClientError, or with a RangeError if the cluster has too many brokers. */
  static async open(admin: Admin): Promise<BrokerDirectory> {
    const directory = new BrokerDirectory(admin);
    await directory.#refresh();
    directory.#refreshLater();
    return directory;
  }

  /** Returns the address that learners use. A broker that is not known yet gets a port that refuses connections. */
  addressOf(nodeId: number): SocketAddress {
    const at = [...this.#brokers.keys()].indexOf(nodeId);
    return { host: clusterHost, port: bootstrapPort + 1 + (at < 0 ? brokersMax : at) };
  }

  /** Returns the brokers to try for a learner's connection to this port. */
  brokersAt(port: number): readonly BrokerInfo[] {
    const all = [...this.#brokers.values()];
    if (port !== bootstrapPort) return all.filter((_, at) => bootstrapPort + 1 + at === port);
    const first = randomBelow(this.#admin.client.ports.random, all.length);
    return [...all.slice(first), ...all.slice(0, first)];
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#timer?.dispose();
  }

  async #refresh(): Promise<void> {
    const brokers = await this.#admin.brokers();
    if (brokersMax < brokers.length)
      throw new RangeError(`A class can use at most ${brokersMax} brokers.`);
    for (const broker of brokers.toSorted((a, b) => a.id - b.id))
      this.#brokers.set(broker.id, broker);
  }

  #refreshLater(): void {
    if (this.#isDisposed) return;
    const again = () => this.#refreshLater();
    this.#timer = this.#admin.client.ports.scheduler.after(
      refreshMs,
      () => void this.#refresh().then(again, again),
    );
  }
}
