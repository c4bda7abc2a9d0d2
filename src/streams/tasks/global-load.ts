import type { PartitionRecords } from '../../kafka/client/consumer/consumer-types.ts';
import type { TopologyBuilder } from '../topology/topology-builder.ts';
import type { ChangelogPartition, StateRestoreListener } from './restore-listeners.ts';

/** Reports to the restore listener how far one partition of a global store is loaded. */
export class GlobalLoad {
  readonly end: ChangelogPartition & { readonly offset: number };
  readonly #partition: ChangelogPartition;
  readonly #storeName: string;
  readonly #listener: StateRestoreListener;
  #count = 0;
  #isOpen = true;

  constructor(end: GlobalLoad['end'], topology: TopologyBuilder, listener: StateRestoreListener) {
    const { topic, partition, offset } = end;
    const [storeName = ''] =
      [...topology.globalStores].find(([, { source }]) => source.topics.includes(topic)) ?? [];
    this.end = end;
    this.#partition = { topic, partition };
    this.#storeName = storeName;
    this.#listener = listener;
    listener.onRestoreStart?.(this.#partition, storeName, 0, offset);
  }

  /** Ignores the records of other partitions. */
  count({ topic, partition, records }: PartitionRecords): void {
    const last = records.at(-1);
    const isOwn = topic === this.end.topic && partition === this.end.partition;
    if (!isOwn || !this.#isOpen || last === undefined) return;
    this.#count += records.length;
    this.#listener.onBatchRestored?.(this.#partition, this.#storeName, last.offset, records.length);
  }

  /** Ends the load if the consumer's position has reached the end. Returns true if it has ended. */
  endAt(position = -1): boolean {
    if (this.#isOpen && this.end.offset <= position) {
      this.#isOpen = false;
      this.#listener.onRestoreEnd?.(this.#partition, this.#storeName, this.#count);
    }
    return !this.#isOpen;
  }

  suspend(): void {
    if (this.#isOpen)
      this.#listener.onRestoreSuspended?.(this.#partition, this.#storeName, this.#count);
  }
}
