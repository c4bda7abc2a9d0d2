import { ControllerError } from '../../controller/controller.ts';
import type { MetadataImage } from '../../controller/image/metadata-image.ts';
import {
  type AppendedBatch,
  type CommittedBatch,
  type LoadedSnapshot,
  NotLeaderError,
  type Quorum,
  type RaftListener,
  type SnapshotContent,
} from '../../raft/raft-listener.ts';
import type { BrokerPorts } from '../network/broker-ports.ts';
import { controllerPath, type Election, elect, epochPath } from './controller-election.ts';
import { ControllerWriter, sizeOf } from './controller-writer.ts';
import type { ZkSession } from './zk-session.ts';
import { batchCreation, logPath, MULTI_BYTES_MAX, readLog } from './znode-log.ts';

interface ZnodeQuorumOptions {
  readonly nodeId: number;
  /** Returns the metadata after all batches that the listeners have received. */
  image(): MetadataImage;
  onFault(error: unknown): void;
}

/** The state of the controller. It ends with the controller's epoch. */
interface Leadership {
  readonly writer: ControllerWriter;
  /** The batches that ZooKeeper has not confirmed yet. */
  readonly pending: CommittedBatch[];
  snapshot: LoadedSnapshot | undefined;
}

/** The metadata log in ZooKeeper. The owner of `/controller` leads, and a batch is committed when its znode exists. */
export class ZnodeQuorum implements Quorum {
  readonly nodeId: number;
  readonly #ports: BrokerPorts;
  readonly #zk: ZkSession;
  readonly #options: ZnodeQuorumOptions;
  readonly #listeners: RaftListener[] = [];
  #wake: (() => void) | undefined;
  #election: Election = { leaderId: undefined, epoch: 0, epochVersion: 0 };
  #leadership: Leadership | undefined;
  #committedOffset = 0;

  constructor(ports: BrokerPorts, zk: ZkSession, options: ZnodeQuorumOptions) {
    this.nodeId = options.nodeId;
    this.#ports = ports;
    this.#zk = zk;
    this.#options = options;
  }

  get leaderAndEpoch(): Election {
    return this.#election;
  }

  get highWatermark(): number {
    return this.#committedOffset;
  }

  get logEndOffset(): number {
    const last = this.#leadership?.pending.at(-1);
    return last === undefined ? this.#committedOffset : last.lastOffset + 1;
  }

  /** Adds a listener. It misses the batches before this call. */
  register(listener: RaftListener): void {
    this.#listeners.push(listener);
  }

  /** Passes the stored batches to the listeners. Rejects with KeeperError. */
  catchUp(): Promise<void> {
    return readLog(this.#zk, this.#committedOffset, {
      handleCommit: (batch) => this.#commit(batch),
      handleLoadSnapshot: (snapshot) => {
        this.#committedOffset = snapshot.endOffset;
        for (const listener of this.#listeners) listener.handleLoadSnapshot(snapshot);
      },
    });
  }

  /** Follows the log and takes part in elections from now on. */
  start(): void {
    const paths = [controllerPath, epochPath, logPath];
    this.#wake = this.#zk.addTask({
      paths,
      run: () => this.#run(),
      onFault: this.#options.onFault,
    });
    this.#wake();
  }

  /** Also throws ControllerError if the batch does not fit into a znode. */
  append(epoch: number, values: readonly Uint8Array[]): AppendedBatch {
    if (this.#leadership === undefined || epoch !== this.#election.epoch)
      throw new NotLeaderError(this.#election);
    const baseOffset = this.logEndOffset;
    const appendedAtMs = Math.floor(this.#ports.clock.nowMs());
    const batch = {
      baseOffset,
      lastOffset: baseOffset + values.length - 1,
      epoch,
      appendedAtMs,
      values,
    };
    if (MULTI_BYTES_MAX < sizeOf([batchCreation(batch)])) {
      throw new ControllerError(
        'POLICY_VIOLATION',
        'The change does not fit into one znode. Split the request.',
      );
    }
    this.#leadership.pending.push(batch);
    this.#wake?.();
    return batch;
  }

  /** Only the controller stores snapshots. It does that after its pending batches. */
  createSnapshot(endOffset: number, content: SnapshotContent): Promise<void> {
    if (this.#leadership !== undefined)
      this.#leadership.snapshot = { ...content, endOffset, epoch: this.#election.epoch };
    return Promise.resolve();
  }

  async #run(): Promise<void> {
    const election = await elect(this.#zk, this.nodeId, this.#ports.clock.nowMs());
    const isNews =
      election.leaderId !== this.#election.leaderId ||
      election.epochVersion !== this.#election.epochVersion;
    if (isNews) this.#resign();
    // A new controller needs all batches of earlier epochs.
    if (this.#leadership === undefined) await this.catchUp();
    if (isNews) this.#announce(election);
    if (this.#leadership !== undefined) await this.#write(this.#leadership);
  }

  async #write(leadership: Leadership): Promise<void> {
    const { writer, pending } = leadership;
    const { image } = this.#options;
    for (const batch of [...pending]) {
      await writer.append(batch, image());
      pending.shift();
      this.#commit(batch);
    }
    await writer.repair(image());
    const { snapshot } = leadership;
    leadership.snapshot = undefined;
    if (snapshot !== undefined) await writer.storeSnapshot(snapshot);
  }

  #commit(batch: CommittedBatch): void {
    this.#committedOffset = batch.lastOffset + 1;
    for (const listener of this.#listeners) listener.handleCommit(batch);
  }

  #resign(): void {
    if (this.#leadership === undefined) return;
    this.#leadership = undefined;
    this.#log('Resigned');
    this.#announce({ ...this.#election, leaderId: undefined });
  }

  #announce(election: Election): void {
    this.#election = election;
    if (election.leaderId === this.nodeId) {
      this.#leadership = {
        writer: new ControllerWriter(this.#zk, election),
        pending: [],
        snapshot: undefined,
      };
      this.#log(
        `${this.nodeId} successfully elected as the controller. Epoch incremented to ${election.epoch} and epoch zk version is now ${election.epochVersion}`,
      );
    }
    for (const listener of this.#listeners) listener.handleLeaderChange(election);
  }

  #log(message: string): void {
    this.#ports.logger.log(
      'INFO',
      'kafka.controller.KafkaController',
      `[Controller id=${this.nodeId}] ${message}`,
    );
  }
}
