import type { Disposable } from '../../../base/disposable.ts';
import type { Logger } from '../../../base/logger.ts';
import type { Scheduler } from '../../../base/scheduler.ts';
import { type Controller, ControllerError } from '../../controller/controller.ts';
import { directoryIds } from '../../controller/features/metadata-version.ts';
import type { PartitionRegistration } from '../../controller/image/metadata-image.ts';
import { errorNameOf } from '../../protocol/error-codes.ts';
import type { AssignReplicasToDirsRequest } from '../../protocol/schemas/73-assign-replicas-to-dirs.ts';
import type { Partition } from './partition.ts';

export interface DirectoryAssignmentsOptions {
  readonly controller: Pick<Controller, 'assignReplicasToDirs'>;
  readonly scheduler: Scheduler;
  readonly logger: Logger;
  readonly nodeId: number;
  readonly brokerEpoch: () => number;
  /** Log directory → directory id from `meta.properties`. */
  readonly directoryIds: ReadonlyMap<string, string>;
  /** True if the broker has started without a log directory, whose id it therefore does not know. */
  readonly hasUnreadableDir?: boolean;
  /** Returns false while `metadata.version` is too old. The assignments then wait for the upgrade. */
  readonly isSupported?: () => boolean;
}

const retryMs = 500;
const replicasPerRequestMax = 2_250;

/**
 * Tells the controller in which log directory each replica of this broker is (KIP-858, Kafka's `AssignmentsManager`).
 * The controller needs this to elect other leaders when a log directory fails. Only sends replicas for which the
 * metadata has another directory.
 */
export class DirectoryAssignments implements Disposable {
  readonly #options: DirectoryAssignmentsOptions;
  readonly #pending = new Map<Partition, string>();
  readonly #offline = new Set<string>();
  #timer: Disposable | undefined;
  #isSending = false;
  #isDisposed = false;

  constructor(options: DirectoryAssignmentsOptions) {
    this.#options = options;
  }

  /** Ids of log directories that have failed. */
  get offlineDirectoryIds(): readonly string[] {
    return [...this.#offline];
  }

  /** Returns the log directory with this id, or undefined if this broker does not have it. */
  logDirOf(directoryId: string | undefined): string | undefined {
    for (const [logDir, id] of this.#options.directoryIds) if (id === directoryId) return logDir;
    return undefined;
  }

  isOffline(directoryId: string | undefined): boolean {
    if (directoryId === undefined || directoryId === directoryIds.unassigned) return false;
    const isUnreadable =
      this.#options.hasUnreadableDir === true && this.logDirOf(directoryId) === undefined;
    return isUnreadable || this.#offline.has(directoryId);
  }

  onFailure(logDir: string): void {
    const id = this.#options.directoryIds.get(logDir);
    if (id !== undefined && id !== '') this.#offline.add(id);
  }

  /** Tells the controller that the replica is in `logDir`, if the metadata has another directory. */
  check(partition: Partition, logDir: string): void {
    const id = this.#options.directoryIds.get(logDir);
    const known = directoryIdOf(partition.registration, this.#options.nodeId);
    if (id === undefined || id === '' || known === undefined || known === id) {
      this.#pending.delete(partition);
      return;
    }
    this.#pending.set(partition, id);
    if (this.#isSending || this.#isDisposed) return;
    this.#isSending = true;
    queueMicrotask(() => this.#send());
  }

  forget(partition: Partition): void {
    this.#pending.delete(partition);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#timer?.dispose();
  }

  #send(): void {
    if (this.#pending.size === 0 || this.#isDisposed) {
      this.#isSending = false;
      return;
    }
    const { controller, scheduler, isSupported } = this.#options;
    if (isSupported?.() === false) {
      this.#timer = scheduler.after(retryMs, () => this.#send());
      return;
    }
    const sent = [...this.#pending].slice(0, replicasPerRequestMax);
    const retry = (reason: string) => {
      this.#log(`AssignReplicasToDirs failed: ${reason}`);
      if (this.#isDisposed) return;
      this.#timer = scheduler.after(retryMs, () => this.#send());
    };
    controller.assignReplicasToDirs(this.#requestOf(sent)).then(
      ({ errorCode }) => {
        if (errorCode !== 0) {
          retry(errorNameOf(errorCode));
          return;
        }
        for (const [partition, id] of sent) {
          if (this.#pending.get(partition) === id) this.#pending.delete(partition);
        }
        this.#send();
      },
      (error: unknown) => retry(error instanceof ControllerError ? error.errorCode : `${error}`),
    );
  }

  #requestOf(sent: readonly (readonly [Partition, string])[]): AssignReplicasToDirsRequest {
    const directories = new Map<string, Map<string, { partitionIndex: number }[]>>();
    for (const [{ topicId, partitionIndex }, id] of sent) {
      const topics = directories.get(id) ?? new Map<string, { partitionIndex: number }[]>();
      directories.set(id, topics);
      const partitions = topics.get(topicId) ?? [];
      topics.set(topicId, partitions);
      partitions.push({ partitionIndex });
    }
    return {
      brokerId: this.#options.nodeId,
      brokerEpoch: this.#options.brokerEpoch(),
      directories: [...directories].map(([id, topics]) => ({
        id,
        topics: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
      })),
    };
  }

  #log(message: string): void {
    this.#options.logger.log('WARN', 'org.apache.kafka.server.AssignmentsManager', message);
  }
}

/** Returns the directory id of this broker's replica in the metadata. */
export function directoryIdOf(
  { directories, replicas }: PartitionRegistration,
  nodeId: number,
): string | undefined {
  return directories[replicas.indexOf(nodeId)];
}
