import { randomBelow } from '../../../../base/random.ts';
import { phaseSettings, type Settings } from '../../../broker/testing/migration/phase-settings.ts';
import { zkMigrationStates } from '../../../controller/features/zk-migration.ts';
import { deletion } from '../../../zookeeper/client/znodes.ts';
import { ignoring } from '../../../zookeeper/wire/keeper-error.ts';
import type { ClusterWorld } from './cluster-world.ts';
import { SettingsLedger } from './settings-ledger.ts';
import type { SimulatedEnsemble } from './simulated-ensemble.ts';
import type { SimulatedNode } from './simulated-node.ts';

const STEP_WITHIN_MS = 120_000;
const controllerIds = [11, 12, 13];
const phases = phaseSettings(
  'zk1,zk2,zk3',
  controllerIds.map((id) => `${id}@worker${id}:9093`).join(),
);
/** These last only milliseconds, so a kill at a random time would miss them. */
const shortStates = ['BECOME_CONTROLLER', 'ZK_MIGRATION', 'SYNC_KRAFT_TO_ZK', 'DUAL_WRITE'];

/**
 * An operator who migrates the cluster to KRaft. In each phase, a broker, a controller and a ZooKeeper server are
 * killed. Depending on the seed, the operator first reverts from the hybrid or from the dual-write phase.
 */
export class SimulatedMigration {
  readonly #world: ClusterWorld;
  readonly #ensemble: SimulatedEnsemble;
  readonly #ledger: SettingsLedger;
  readonly #seed: number;
  #controllers: readonly SimulatedNode[] = [];
  #attempts = 0;
  #kills = 0;

  constructor(world: ClusterWorld, ensemble: SimulatedEnsemble, seed: number) {
    this.#world = world;
    this.#ensemble = ensemble;
    this.#seed = seed;
    this.#ledger = new SettingsLedger(world);
    world.onDown = (node) => this.#restartLater(node);
    for (const node of world.nodes) this.#configure(node, phases.zkBroker);
  }

  get counts(): Readonly<Record<string, number>> {
    return { faults: this.#kills, settings: this.#ledger.count, reverts: this.#attempts - 1 };
  }

  async play(): Promise<void> {
    const { nodes } = this.#world;
    void this.#ledger.run();
    await this.#begin();
    if (this.#seed % 3 === 2) {
      await this.#roll('the brokers try KRaft mode', nodes, phases.kraftBroker);
      await this.#roll('the brokers return to ZooKeeper mode', nodes, phases.migratingBroker);
    }
    if (this.#seed % 3 !== 0) {
      await this.#revert();
      await this.#begin();
    }
    await this.#roll('the brokers move to KRaft mode', nodes, phases.kraftBroker);
    await this.#phase('dual write');
    await this.#roll('the controllers finalize', this.#controllers, phases.controller);
    await this.#untilState('POST_MIGRATION');
    this.#ensemble.retire();
    this.#ledger.stop();
    await this.#phase('KRaft without ZooKeeper');
  }

  async settle(): Promise<void> {
    await this.#world.passUntil(5000, () => false);
    for (const { name, broker } of this.#world.nodes)
      if (broker) this.#ledger.check(name, broker.quorum.metadata.image);
  }

  async #begin(): Promise<void> {
    const world = this.#world;
    this.#attempts++;
    this.#controllers = controllerIds.map((id) => world.newNode(id));
    const ambushes = new Set(shortStates.filter(() => this.#below(2) === 0));
    for (const node of this.#controllers) {
      await node.format(world.nodes[0]?.broker?.clusterId);
      this.#configure(node, phases.migratingController);
      node.onLog = (message) => {
        const [, state = ''] = / to (\w+) state$/.exec(message) ?? [];
        if (ambushes.delete(state))
          world.scheduler.after(this.#below(12), () => this.#kill(node, state));
      };
      node.start();
    }
    await this.#phase('the controllers wait');
    await this.#roll('the brokers enter the migration', world.nodes, phases.migratingBroker);
    await this.#untilState('MIGRATION');
    await this.#phase('hybrid');
  }

  /** Kills the controllers in the middle of their work, and lets a broker take over. */
  async #revert(): Promise<void> {
    const world = this.#world;
    const acls = () => this.#active?.broker?.quorum.metadata.image.acls;
    const before = acls();
    await this.#until('an ACL changes', () => acls() !== before);
    await world.passUntil(this.#below(8), () => false);
    await this.#untilAllRun();
    world.story.tell('the controllers are removed');
    for (const node of this.#controllers) node.kill();
    this.#controllers = [];
    await world.passUntil(1000 + this.#below(5000), () => false);
    const zk = this.#ensemble.connect();
    for (const path of ['/controller', '/migration']) {
      let isGone = false;
      const done = () => {
        isGone = true;
      };
      const remove = (): void => {
        zk.call(deletion(path))
          .catch(ignoring('NoNode'))
          .then(done, () => world.scheduler.after(500, remove));
      };
      remove();
      await this.#until(`${path} is deleted`, () => isGone);
    }
    void zk.close();
    // A broker with the migration's settings would not start again without the controllers.
    for (const node of world.nodes) this.#configure(node, phases.zkBroker);
    await this.#roll('the brokers leave the migration', world.nodes, phases.zkBroker);
  }

  #roll(title: string, nodes: readonly SimulatedNode[], settings: Settings): Promise<void> {
    return this.#phase(title, async () => {
      for (const node of nodes) {
        await this.#untilAllRun();
        const { lives } = node;
        this.#configure(node, settings);
        node.stop();
        await this.#until(`${node.name} restarts`, () => lives < node.lives);
      }
    });
  }

  async #phase(title: string, work?: () => Promise<void>): Promise<void> {
    const { story, scheduler, nodes, finding } = this.#world;
    if (finding !== undefined) return;
    story.tell(`phase: ${title}`);
    const kills = new Set([
      () => this.#kill(nodes[this.#below(nodes.length)], title),
      () => this.#kill(this.#active ?? this.#controllers[0], title),
      () => this.#ensemble.killOne(),
    ]);
    for (const kill of kills)
      scheduler.after(this.#below(6000), () => kills.delete(kill) && kill());
    await work?.();
    await this.#until('all kills have happened', () => kills.size === 0);
    await this.#untilAllRun();
  }

  get #active(): SimulatedNode | undefined {
    return this.#controllers.find(
      ({ id, broker }) => broker?.quorum.log.leaderAndEpoch.leaderId === id,
    );
  }

  #configure(node: SimulatedNode, settings: Settings): void {
    node.quorumName = `KRaft quorum ${this.#attempts}`;
    node.role = {
      ...settings,
      listeners: `${controllerIds.includes(node.id) ? 'CONTROLLER' : 'PLAINTEXT'}://${node.name}:${controllerIds.includes(node.id) ? 9093 : 9092}`,
      'zookeeper.connection.timeout.ms': '60000',
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': 'User:ANONYMOUS',
    };
  }

  #kill(node: SimulatedNode | undefined, phase: string): void {
    if (node === undefined) return;
    this.#kills++;
    this.#world.story.tell(`${node.name} is killed (${phase})`);
    // The metadata log also loses what it has not flushed.
    if (controllerIds.includes(node.id))
      node.powerOff({ luck: this.#world.random, keepsPartitions: true });
    else node.kill();
    this.#restartLater(node);
  }

  #restartLater(node: SimulatedNode): void {
    const { lives } = node;
    this.#world.scheduler.after(100 + this.#below(3000), () => {
      if (node.lives === lives) node.start();
    });
  }

  #untilAllRun(): Promise<void> {
    const all = [...this.#world.nodes, ...this.#controllers];
    return this.#until('all nodes run', () => all.every(({ broker }) => broker !== undefined));
  }

  #untilState(name: keyof typeof zkMigrationStates): Promise<void> {
    const state = () => this.#active?.broker?.quorum.metadata.image.zkMigrationState;
    return this.#until(`the state is ${name}`, () => state() === zkMigrationStates[name]);
  }

  async #until(expected: string, condition: () => boolean): Promise<void> {
    const world = this.#world;
    if (await world.passUntil(STEP_WITHIN_MS, condition)) return;
    const logs = [...world.nodes, ...this.#controllers].map(
      ({ name, broker, logLines }) =>
        `${name} ${broker ? 'runs' : 'does not run'}: ${logLines.slice(-2).join(' / ')}`,
    );
    world.report({ theorem: 'EventuallyLive', expected, found: logs.join('\n') });
  }

  #below(bound: number): number {
    return randomBelow(this.#world.random, bound);
  }
}
