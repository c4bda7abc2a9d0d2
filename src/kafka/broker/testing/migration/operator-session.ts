import { jsonField } from '../../../zookeeper/client/kafka-znodes.ts';
import { type Caller, deletion, readZnode } from '../../../zookeeper/client/znodes.ts';
import { type PhaseSettings, type Settings, without } from './phase-settings.ts';

/** ZooKeeper, the brokers 1 and 2 and the controller 3, of Apache Kafka or ours. */
export interface OperatedCluster {
  readonly settings: PhaseSettings;
  readonly zk: Caller;
  /** Empties and formats the disk of a controller. */
  format(id: number, clusterId: string): Promise<void>;
  /** Does not wait for the node. */
  launch(id: number, settings: Settings): void;
  stop(id: number, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
  /** The messages since the node was launched, including the error that ended it. */
  logOf(id: number): string;
  metaPropertiesOf(id: number): Promise<string>;
  /** Returns a gauge of `kafka.controller:type=KafkaController`. */
  gauge(id: number, name: string): Promise<number | undefined>;
  /** Runs a tool against broker 1. Returns its output, also if it fails. */
  tool(line: string): Promise<string>;
  pause(ms: number): Promise<void>;
}

const brokers = [1, 2];
const controller = 3;
const started = /\[KafkaServer id=\d\] started|Kafka Server started/;
const refused = /(?<=(Config|IllegalArgument|Runtime)Exception: ).*/;
const dualWrite = /3 transitioning from \w+ to DUAL_WRITE state/;

/** A migration with the usual mistakes and a way back. Notes what the operator sees. */
export class OperatorSession {
  readonly #cluster: OperatedCluster;
  readonly #note: (line: string) => void;
  #clusterId = '';

  constructor(cluster: OperatedCluster, note: (line: string) => void) {
    this.#cluster = cluster;
    this.#note = note;
  }

  async play(): Promise<void> {
    const { settings, zk } = this.#cluster;
    await this.#roll('ZooKeeper mode', settings.zkBroker);
    await this.#tool(
      'kafka-topics.sh --create --topic before --replica-assignment 1:2 --config retention.ms=7777777',
    );
    this.#note(`ZkMigrationState ${await this.#cluster.gauge(1, 'ZkMigrationState')}`);
    this.#clusterId = String(jsonField((await readZnode(zk, '/cluster/id'))?.text, 'id'));
    await this.#refusedSettings();
    await this.#wrongControllers();
    await this.#provision();
    await this.#wrongBrokers();
    await this.#migrate();
    await this.#goBack();
    await this.#provision();
    await this.#finalize();
  }

  async #refusedSettings(): Promise<void> {
    const { migratingBroker: broker, migratingController } = this.#cluster.settings;
    this.#note('# Refused settings');
    for (const settings of [
      without(broker, 'controller.quorum.voters'),
      without(broker, 'controller.listener.names'),
      without(broker, 'zookeeper.metadata.migration.enable'),
      { ...broker, 'inter.broker.protocol.version': '3.3' },
    ])
      await this.#attempt(2, settings, refused);
    await this.#attempt(controller, without(migratingController, 'zookeeper.connect'), refused);
  }

  async #wrongControllers(): Promise<void> {
    const cluster = this.#cluster;
    const { settings } = cluster;
    this.#note('# A controller with a new cluster id');
    await cluster.format(controller, 'MkU3OEVBNTcwNTJENDM2Qg');
    await this.#restart(controller, settings.migratingController);
    await this.#attempt(2, settings.migratingBroker, /INCONSISTENT_CLUSTER_ID/);
    await cluster.stop(controller, 'SIGKILL');
    this.#note('# A controller that first starts without the migration');
    await cluster.format(controller, this.#clusterId);
    await this.#restart(controller, settings.controller);
    await this.#attempt(2, settings.migratingBroker, /Unable to register broker.*/);
    await this.#attempt(controller, settings.migratingController, /Should not have ZK.*?mode\./);
  }

  async #provision(): Promise<void> {
    this.#note('# The controller waits');
    await this.#cluster.format(controller, this.#clusterId);
    await this.#restart(controller, this.#cluster.settings.migratingController);
    await this.#see(controller, /Putting the controller.*migrated\./);
    await this.#see(controller, /No brokers are known.*/);
    await this.#state();
  }

  async #wrongBrokers(): Promise<void> {
    const { kraftBroker, migratingBroker } = this.#cluster.settings;
    this.#note('# A broker with another inter.broker.protocol.version');
    const older = { ...migratingBroker, 'inter.broker.protocol.version': '3.6' };
    await this.#attempt(2, older, /Unable to register broker.*/);
    this.#note('# A KRaft broker before the metadata is copied');
    await this.#attempt(2, kraftBroker, /Unable to register broker.*/);
  }

  async #migrate(): Promise<void> {
    const { kraftBroker, migratingBroker } = this.#cluster.settings;
    this.#note('# The brokers enter the migration');
    await this.#restart(2, migratingBroker);
    await this.#see(controller, /Still waiting for ZK brokers \[1\].*/);
    await this.#restart(1, migratingBroker);
    await this.#see(controller, /Completed migration of metadata from ZooKeeper to KRaft\./);
    await this.#see(controller, /Saw \d brokers.*/);
    await this.#see(controller, dualWrite);
    for (const [line] of this.#cluster
      .logOf(controller)
      .matchAll(/3 transitioning from (\w+) to (?!\1)\w+ state/g))
      this.#note(line);
    await this.#state();
    this.#note('# Broker 1 runs in KRaft mode');
    await this.#restart(1, kraftBroker);
    await this.#metaProperties();
    await this.#tool(
      'kafka-topics.sh --create --topic during --replica-assignment 2:1 --config retention.ms=8888888',
    );
    await this.#tool('kafka-features.sh downgrade --metadata 3.7');
    await this.#state();
    await this.#znode('/config/topics/during');
  }

  async #goBack(): Promise<void> {
    const cluster = this.#cluster;
    this.#note('# The way back');
    await this.#restart(1, cluster.settings.migratingBroker);
    await this.#metaProperties();
    await cluster.stop(controller, 'SIGTERM');
    await this.#znode('/controller');
    for (const path of ['/controller', '/migration']) await cluster.zk.call(deletion(path));
    // A broker of Kafka that has not heard of the election would ask the stopped controller to approve its shutdown.
    await cluster.pause(10_000);
    await this.#znode('/controller');
    await this.#roll('ZooKeeper mode again', cluster.settings.zkBroker);
    await this.#tool('kafka-configs.sh --describe --topic during');
  }

  async #finalize(): Promise<void> {
    const { settings } = this.#cluster;
    await this.#roll('The second attempt', settings.migratingBroker);
    await this.#see(controller, dualWrite);
    await this.#roll('All brokers run in KRaft mode', settings.kraftBroker);
    await this.#state();
    await this.#tool('kafka-features.sh downgrade --metadata 3.7');
    this.#note('# The last step');
    await this.#restart(controller, settings.controller);
    await this.#see(controller, /Loaded ZK migration state.*'false'\./);
    await this.#tool('kafka-topics.sh --create --topic after --replica-assignment 1:2');
    await this.#state();
    await this.#znode('/config/topics/after');
    await this.#tool('kafka-configs.sh --describe --topic before');
    this.#note('# No way back');
    await this.#attempt(2, settings.migratingBroker, /Unable to register broker.*NOT_REGISTERED/);
    await this.#attempt(
      controller,
      settings.migratingController,
      /Loaded ZK migration state.*completed\./,
    );
  }

  async #roll(title: string, settings: Settings): Promise<void> {
    this.#note(`# ${title}`);
    for (const id of brokers) await this.#restart(id, settings);
  }

  async #restart(id: number, settings: Settings, until = started): Promise<void> {
    await this.#cluster.stop(id, 'SIGTERM');
    this.#cluster.launch(id, settings);
    await this.#see(id, until);
  }

  /** Starts a node until it logs a problem. */
  async #attempt(id: number, settings: Settings, problem: RegExp): Promise<void> {
    await this.#restart(id, settings, problem);
    await this.#cluster.stop(id, 'SIGKILL');
    // Kafka's broker exits if the znode of its killed predecessor is still there.
    while (await readZnode(this.#cluster.zk, `/brokers/ids/${id}`)) await this.#cluster.pause(200);
  }

  async #see(id: number, pattern: RegExp): Promise<void> {
    const find = () => pattern.exec(this.#cluster.logOf(id))?.[0];
    for (let tries = 0; tries < 300 && find() === undefined; tries++)
      await this.#cluster.pause(200);
    this.#note(`node ${id}: ${find() ?? `does not log ${pattern}`}`);
  }

  async #state(): Promise<void> {
    await this.#cluster.pause(3000);
    for (const name of ['ZkMigrationState', 'MigratingZkBrokerCount'])
      this.#note(`${name} ${await this.#cluster.gauge(controller, name)}`);
    await this.#znode('/controller');
    await this.#znode('/migration');
  }

  async #znode(path: string): Promise<void> {
    const node = await readZnode(this.#cluster.zk, path);
    const text = node?.text.replace(
      /(?<=(timestamp":"|poch":|offset":))\d+|(?<="brokerid":)[12]/g,
      'N',
    );
    this.#note(
      `${path} ${node?.stat.ephemeralOwner ? '(ephemeral) ' : ''}${text ?? 'does not exist'}`,
    );
  }

  async #metaProperties(): Promise<void> {
    const entries = (await this.#cluster.metaPropertiesOf(1)).match(/^(version=\d|\w+\.id)/gm);
    this.#note(`meta.properties: ${entries?.toSorted().join(' ')}`);
  }

  async #tool(line: string): Promise<void> {
    this.#note(`$ ${line}\n${(await this.#cluster.tool(line)).trim()}`);
  }
}
