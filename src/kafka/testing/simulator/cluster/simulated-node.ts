import { SeededRandom } from '../../../../base/host/virtual/seeded-random.ts';
import type { VirtualClock } from '../../../../base/host/virtual/virtual-clock.ts';
import type { VirtualNetwork } from '../../../../base/host/virtual/virtual-network.ts';
import { VirtualProcess } from '../../../../base/host/virtual/virtual-process.ts';
import type { VirtualScheduler } from '../../../../base/host/virtual/virtual-scheduler.ts';
import type { Logger } from '../../../../base/logger.ts';
import type { Random } from '../../../../base/random.ts';
import type { ReplicationRules } from '../../../broker/replication/replication-rules.ts';
import { type RunningNode, startNode } from '../../../broker/start-node.ts';
import { encodeBootstrapCheckpoint } from '../../../controller/features/bootstrap.ts';
import { noCodecs } from '../../../protocol/records/compression.ts';
import { writeMetaProperties } from '../../../storage/meta-properties.ts';
import { zooKeeperMode } from '../../../zookeeper/testing/virtual-ensemble.ts';
import { Disk } from '../disk.ts';
import { directoryIdOf, formatVoters } from '../dynamic-voters.ts';
import { MachineClock } from '../machine-clock.ts';
import type { Traits } from '../simulation.ts';
import { workerName } from '../story.ts';

export interface SimulatedNodeOptions {
  readonly id: number;
  readonly nodes: number;
  readonly traits: Traits;
  readonly clock: VirtualClock;
  readonly scheduler: VirtualScheduler;
  readonly network: VirtualNetwork;
  readonly random: Random;
  readonly replicationRules: ReplicationRules | undefined;
  /** Called when the process has ended by itself or could not start. */
  readonly onEnd: (node: SimulatedNode, error: unknown) => void;
}

export interface PowerLoss {
  /** If set, some unflushed data may survive. */
  readonly luck: Random | undefined;
  readonly keepsPartitions: boolean;
}

const logDir = '/kafka-logs';
const metadataFolder = `${logDir}/__cluster_metadata-0`;
const defaultClusterId = 'MkU3OEVBNTcwNTJENDM2Qk';
/** The level of 3.8-IV0. */
const metadataVersion = 20;
/** The number of log lines to keep. They explain why a node has ended. */
const LOG_LINES_MAX = 200;

/** A machine `worker<id>` with a disk and a combined Kafka node. */
export class SimulatedNode {
  readonly id: number;
  readonly name: string;
  readonly disk: Disk;
  readonly clock: MachineClock;
  readonly logLines: string[] = [];
  readonly #options: SimulatedNodeOptions;
  #process: VirtualProcess | undefined;
  #broker: RunningNode | undefined;
  lives = 0;
  /** Replaces the settings for roles and listeners at the next start. */
  role: Readonly<Record<string, string>> | undefined;
  /** Tells apart the KRaft quorums of one simulation. */
  quorumName = 'the metadata quorum';
  onLog: (message: string) => void = () => undefined;

  constructor(options: SimulatedNodeOptions) {
    const { id, clock, scheduler, random, network } = options;
    this.#options = options;
    this.id = id;
    this.name = workerName(id);
    this.clock = new MachineClock(clock);
    this.disk = new Disk(this.clock, scheduler, random);
    network.host(this.name);
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Undefined while the node is starting or stopped. */
  get broker(): RunningNode | undefined {
    return this.#broker;
  }

  /** Formats the disk like `kafka-storage.sh format`. */
  async format(clusterId = defaultClusterId): Promise<void> {
    const { files } = this.disk;
    await files.makeDirectory(logDir);
    await files.flushDirectory('/');
    const meta = { version: 1, clusterId, nodeId: this.id, directoryId: directoryIdOf(this.id) };
    await writeMetaProperties(files, logDir, meta, this.clock.nowMs());
    const file = files.create(`${logDir}/bootstrap.checkpoint`);
    file.write(0, [encodeBootstrapCheckpoint(metadataVersion, this.clock.nowMs())]);
    await file.flush();
    await file.close();
    const { traits } = this.#options;
    if (traits.hasDynamicVoters) await formatVoters(files, metadataFolder, this.#allIds());
    await files.flushDirectory(logDir);
  }

  start(): void {
    const { scheduler, network, random, replicationRules, onEnd } = this.#options;
    const process = new VirtualProcess({
      scheduler,
      clock: this.clock,
      files: this.disk.files,
      network: network.host(this.name),
    });
    this.#process = process;
    this.lives++;
    this.disk.hasBeenFull = false;
    const ports = {
      files: process.files,
      network: process.network,
      clock: process.clock,
      scheduler: process.scheduler,
      random: new SeededRandom(random.uint32()),
      logger: this.#logger(),
      codecs: noCodecs,
      ...(replicationRules === undefined ? {} : { replicationRules }),
    };
    const end = (error: unknown) => {
      if (this.#process === process) onEnd(this, error);
    };
    const isController = this.role?.['process.roles'] === 'controller';
    startNode(ports, this.#properties()).then((broker) => {
      if (!process.isAlive) return;
      // If the disk fails during the start, the node ends without listeners. It does not count as a
      // running broker.
      if (isController || broker.addresses.has('PLAINTEXT')) this.#broker = broker;
      broker.ended.then((how) => end(how), end);
    }, end);
  }

  /** Kills the process. Written data stays, because the operating system still has it. */
  kill(): void {
    this.#process?.kill();
    this.#process = undefined;
    this.#broker = undefined;
    this.#options.network.crash(this.name);
  }

  /**
   * Cuts the machine's power. The metadata log and the votes lose all unflushed data. With
   * `keepsPartitions`, the logs of partitions keep it.
   */
  powerOff({ luck, keepsPartitions }: PowerLoss): void {
    this.kill();
    const isKept = (folder: string) => keepsPartitions && folder !== metadataFolder;
    this.disk.files.crash({ luck, isKept });
  }

  /** Starts a controlled shutdown. The process ends later. */
  stop(): void {
    const process = this.#process;
    const broker = this.#broker;
    process?.run(() => {
      broker?.stop().catch(() => undefined);
    });
  }

  pause(): void {
    this.#process?.pause();
  }

  resume(): void {
    this.#process?.resume();
  }

  #logger(): Logger {
    return {
      log: (level, source, message, error) => {
        this.onLog(message);
        if (level !== 'ERROR' && level !== 'FATAL' && level !== 'WARN') return;
        const suffix = error instanceof Error ? ` ${error.stack}` : '';
        this.logLines.push(`${level} ${source} ${message}${suffix}`);
        if (LOG_LINES_MAX < this.logLines.length) this.logLines.shift();
      },
    };
  }

  #allIds(): readonly number[] {
    return Array.from({ length: this.#options.nodes }, (_, index) => index + 1);
  }

  #defaultRole(): Readonly<Record<string, string>> {
    const { id, traits } = this.#options;
    const ids = this.#allIds();
    return {
      'process.roles': 'broker,controller',
      ...(traits.hasDynamicVoters
        ? { 'controller.quorum.bootstrap.servers': ids.map((each) => `worker${each}:9093`).join() }
        : { 'controller.quorum.voters': ids.map((each) => `${each}@worker${each}:9093`).join() }),
      listeners: `PLAINTEXT://:9092,CONTROLLER://worker${id}:9093`,
      'advertised.listeners': `PLAINTEXT://worker${id}:9092`,
      'controller.listener.names': 'CONTROLLER',
      ...(traits.usesZooKeeper && {
        ...zooKeeperMode,
        'zookeeper.connection.timeout.ms': '60000',
        'metadata.log.max.record.bytes.between.snapshots': '500',
      }),
    };
  }

  #properties(): Readonly<Record<string, string>> {
    return {
      'node.id': `${this.id}`,
      'inter.broker.listener.name': 'PLAINTEXT',
      'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
      'log.dirs': logDir,
      'offsets.topic.num.partitions': '2',
      'offsets.topic.replication.factor': '3',
      'transaction.state.log.num.partitions': '2',
      'transaction.state.log.replication.factor': '3',
      'share.coordinator.state.topic.num.partitions': '2',
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1000',
      'group.initial.rebalance.delay.ms': '0',
      'min.insync.replicas': '2',
      'auto.create.topics.enable': 'false',
      // Shorter than Kafka's default, so that more happens per minute.
      'replica.lag.time.max.ms': '5000',
      'broker.session.timeout.ms': '4000',
      'broker.heartbeat.interval.ms': '1000',
      // Small, so that logs roll and snapshots are written.
      'log.segment.bytes': '65536',
      'metadata.log.max.record.bytes.between.snapshots': '8000',
      'metadata.max.retention.bytes': '0',
      ...(this.role ?? this.#defaultRole()),
    };
  }
}
