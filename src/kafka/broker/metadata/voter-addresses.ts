import type { SocketAddress } from '../../../base/network.ts';
import type { VoterEndpoint, VoterSet } from '../../raft/voters/voter-set.ts';
import type { ElectedLeader, KnownAddresses } from '../../raft/wire/raft-wire-server.ts';
import type { QuorumVoter } from '../config/quorum-voters.ts';

interface AddressConfig {
  readonly voters: readonly QuorumVoter[];
  readonly controllerListenerNames: readonly string[];
  readonly bootstrapServers: readonly SocketAddress[];
}

interface LearnedLeader {
  readonly id: number;
  readonly epoch: number;
  readonly address: SocketAddress;
  /** The leader's address in the metadata log when `address` was learned. */
  readonly logged: SocketAddress | undefined;
}

/**
 * The addresses of the voters' controller listeners.
 *
 * If the metadata log has a voter's address (KIP-853), it is used. If the voter is the leader and has announced
 * another address since, that one is used until the log changes. If the log has no address, `controller.quorum.voters`
 * is used, and last the address that the leader has announced.
 *
 * Negative ids are the servers in `controller.quorum.bootstrap.servers`. As in Kafka, the first one is -2.
 */
export class VoterAddresses implements KnownAddresses {
  readonly #config: AddressConfig;
  readonly #voters: () => VoterSet;
  #leader: LearnedLeader | undefined;

  constructor(config: AddressConfig, voters: () => VoterSet) {
    this.#config = config;
    this.#voters = voters;
  }

  get bootstrapIds(): readonly number[] {
    return this.#config.bootstrapServers.map((_, index) => -2 - index);
  }

  addressOf(id: number): SocketAddress | undefined {
    if (id < 0) return this.#config.bootstrapServers[-2 - id];
    const logged = this.#logged(id);
    const leader = this.#leader?.id === id ? this.#leader : undefined;
    if (logged === undefined) return this.#configured(id) ?? leader?.address;
    const isNews = leader !== undefined && isSame(leader.logged, logged);
    return isNews ? leader.address : logged;
  }

  /** Returns `host:port` for log messages. */
  textOf(id: number): string | undefined {
    const address = this.addressOf(id);
    return address && `${address.host}:${address.port}`;
  }

  /** Learns a leader's address from the endpoints that it has sent. */
  learnFrom(leader: ElectedLeader, endpoints: readonly VoterEndpoint[]): void {
    const endpoint = endpoints.find(({ name }) => this.#isController(name));
    if (endpoint !== undefined) this.learn(leader, endpoint);
  }

  /** Learns a leader's address from a response. Ignores leaders of older epochs. */
  learn({ id, epoch }: ElectedLeader, { host, port }: SocketAddress): void {
    const isOld = this.#leader !== undefined && epoch < this.#leader.epoch;
    if (isOld || host === '' || port <= 0) return;
    this.#leader = { id, epoch, address: { host, port }, logged: this.#logged(id) };
  }

  /** Returns why a voter with these listeners cannot be reached, or undefined. */
  problemWith(endpoints: readonly VoterEndpoint[]): string | undefined {
    if (endpoints.some(({ name }) => this.#isController(name))) return undefined;
    const [name = 'CONTROLLER'] = this.#config.controllerListenerNames;
    const found = endpoints.map((each) => each.name).join(', ');
    return `Add voter request didn't include the endpoint (${found}) for the default listener ${name}`;
  }

  #isController(name: string): boolean {
    return this.#config.controllerListenerNames.includes(name.toUpperCase());
  }

  #logged(id: number): SocketAddress | undefined {
    const voter = this.#voters().find((each) => each.id === id);
    return voter?.endpoints.find(({ name }) => this.#isController(name));
  }

  #configured(id: number): SocketAddress | undefined {
    return this.#config.voters.find(({ nodeId }) => nodeId === id);
  }
}

function isSame(a: SocketAddress | undefined, b: SocketAddress): boolean {
  return a?.host === b.host && a.port === b.port;
}
