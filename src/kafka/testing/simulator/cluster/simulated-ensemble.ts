import { randomBelow } from '../../../../base/random.ts';
import {
  VirtualEnsemble,
  type ZooKeeperMachine,
} from '../../../zookeeper/testing/virtual-ensemble.ts';
import { textOf } from '../../../zookeeper/wire/jute.ts';
import { EphemeralsEndWithSession } from '../theorems/ephemerals-end-with-session.ts';
import { SameMetadataAtSameOffset } from '../theorems/same-metadata-at-same-offset.ts';
import { type ClusterWorld, orders } from './cluster-world.ts';

/** Longer than an election and a session timeout. */
const SETTLE_MS = 15_000;

/** The three ZooKeeper servers of a simulated cluster, with their own faults and theorems. */
export class SimulatedEnsemble {
  faultCount = 0;
  readonly #world: ClusterWorld;
  readonly #machines: readonly ZooKeeperMachine[];
  readonly #ephemerals: EphemeralsEndWithSession;
  readonly #same: SameMetadataAtSameOffset;
  readonly #seenZxids = new Map<string, number>();
  readonly connect: VirtualEnsemble['connect'];
  #isHealed = false;
  #isRetired = false;

  constructor(world: ClusterWorld) {
    this.#world = world;
    const ensemble = new VirtualEnsemble(world, 3, { tickTime: '1000', snapCount: '20' });
    this.#machines = ensemble.machines;
    this.connect = () => ensemble.connect();
    this.#ephemerals = new EphemeralsEndWithSession(world.report);
    this.#same = new SameMetadataAtSameOffset(world.report);
    world.onStep = () => this.#look();
    for (const machine of this.#machines) this.#revive(machine);
  }

  startFaults(): void {
    this.#world.scheduler.after(500 + this.#below(8000), () => {
      if (this.#isHealed) return;
      this.faultCount++;
      this.#strike();
      this.startFaults();
    });
  }

  heal(): void {
    this.#isHealed = true;
    for (const machine of this.#machines) this.#revive(machine);
  }

  /** Cuts the power of one server for up to 3 s. */
  killOne(): void {
    if (this.#isRetired) return;
    const machine = this.#machines[this.#below(3)] as ZooKeeperMachine;
    this.#world.story.tell(`${machine.host} loses power`);
    machine.powerOff();
    this.#world.scheduler.after(this.#below(3000), () => this.#revive(machine));
  }

  /** Switches all servers off for good. */
  retire(): void {
    this.#isRetired = true;
    for (const machine of this.#machines) machine.powerOff();
  }

  /** Waits until old sessions have expired. Then compares the znodes with the metadata of a broker. */
  async settle(): Promise<void> {
    const { nodes, report } = this.#world;
    await this.#world.passUntil(SETTLE_MS, () => false);
    const topic = nodes[0]?.broker?.quorum.metadata.image.topics.byName.get(orders.topic);
    for (const { host, server } of this.#machines) {
      if (server === undefined) continue;
      const { database } = server.peer;
      this.#ephemerals.hasSettled(host, database, nodes.length);
      for (const [index, { leader, leaderEpoch, isr }] of topic?.partitions.entries() ?? []) {
        const state = database.tree.nodes.get(
          `/brokers/topics/${orders.topic}/partitions/${index}/state`,
        );
        const found = textOf(state?.data ?? null);
        const expected = `"leader":${leader},"version":1,"leader_epoch":${leaderEpoch},"isr":[${isr}]}`;
        if (!found.endsWith(expected)) report({ theorem: 'ZnodesShowMetadata', expected, found });
      }
    }
  }

  #strike(): void {
    const { story, scheduler, nodes } = this.#world;
    const machine = this.#machines[this.#below(3)] as ZooKeeperMachine;
    const forMs = 200 + this.#below(12_000);
    const kind = this.#below(4);
    if (kind < 2) {
      this.#cutOff(kind === 0 ? machine.host : `worker${1 + this.#below(nodes.length)}`, forMs);
      return;
    }
    story.tell(`${machine.host} ${kind === 2 ? 'loses power' : 'stands still'} for ${forMs} ms`);
    if (kind === 2) machine.powerOff();
    else machine.process?.pause();
    scheduler.after(forMs, () => this.#revive(machine));
  }

  #cutOff(name: string, forMs: number): void {
    const { story, network, scheduler } = this.#world;
    story.tell(`${name} is cut off from the ensemble for ${forMs} ms`);
    for (const { host } of this.#machines) if (host !== name) network.cut(name, host);
    scheduler.after(forMs, () => network.heal());
  }

  #revive(machine: ZooKeeperMachine): void {
    if (this.#isRetired) return;
    const fail = (reason: unknown) => this.#world.theorems.fault.hasFailed(machine.host, reason);
    if (machine.process !== undefined) machine.process.resume();
    else
      machine
        .start()
        .then(() => machine.server?.ended.then(fail))
        .catch(fail);
  }

  #look(): void {
    for (const { host, server } of this.#machines) {
      const database = server?.peer.database;
      if (database === undefined || this.#seenZxids.get(host) === database.zxid) continue;
      this.#seenZxids.set(host, database.zxid);
      this.#ephemerals.has(host, database);
      const nodes = Array.from(database.tree.nodes, ([path, { mzxid }]) => `${path}@${mzxid}`);
      this.#same.has(host, database.zxid, nodes.sort().join());
    }
  }

  #below(bound: number): number {
    return randomBelow(this.#world.random, bound);
  }
}
