import type { Clock } from '../../../base/clock.ts';
import { recordsOfImage } from '../../controller/image/image-records.ts';
import { MetadataDelta } from '../../controller/image/metadata-delta.ts';
import {
  emptyImage,
  type MetadataImage,
  metadataVersionOf,
  type Provenance,
} from '../../controller/image/metadata-image.ts';
import {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecordInput,
} from '../../controller/image/metadata-record.ts';
import type { CommittedBatch } from '../../raft/raft-listener.ts';
import type { Caller } from '../../zookeeper/client/znodes.ts';
import type { ControllerWriter } from '../zookeeper/controller-writer.ts';
import { MULTI_BYTES_MAX, readLog, SNAPSHOT_BYTES_MAX } from '../zookeeper/znode-log.ts';
import { changesBetween, inTransaction } from './image-changes.ts';

/** Leaves room in a multi for the lengths of the records and for Kafka's znodes. */
const BATCH_BYTES_MAX = MULTI_BYTES_MAX / 4;

/** The metadata in ZooKeeper, as a KRaft controller reads and writes it. The methods reject with KeeperError. */
export class ZkMetadata {
  readonly #zk: Caller;
  readonly #clock: Clock;
  #image: MetadataImage = emptyImage;
  #bytesSinceSnapshot = 0;

  constructor(zk: Caller, clock: Clock) {
    this.#zk = zk;
    this.#clock = clock;
  }

  /** Reads and watches the log in ZooKeeper. */
  async read(): Promise<MetadataImage> {
    await readLog(this.#zk, this.#image.provenance.offset + 1, {
      handleCommit: (batch) => this.#commit(batch),
      handleLoadSnapshot: ({
        values,
        endOffset,
        epoch,
        lastContainedLogTimestampMs: timestampMs,
      }) => {
        this.#image = replay(emptyImage, values, { offset: endOffset - 1, epoch, timestampMs });
      },
    });
    return this.#image;
  }

  /** Changes ZooKeeper, which has the content of `from`, to that of `to`. Returns false if they are equal. */
  async write(writer: ControllerWriter, from: MetadataImage, to: MetadataImage): Promise<boolean> {
    if (this.#image.openTransaction !== null) {
      await this.#append(writer, [
        encodeMetadataRecord({ kind: 'AbortTransactionRecord', version: 0, message: {} }),
      ]);
    }
    await writer.repair(this.#image);
    const records = changesBetween(from, to, metadataVersionOf(this.#image));
    if (records.length === 0) return false;
    const plain = inBatches(records);
    const batches = plain.length === 1 ? plain : inBatches(inTransaction('Dual write', records));
    for (const values of batches) await this.#append(writer, values);
    await writer.repair(this.#image);
    if (SNAPSHOT_BYTES_MAX <= this.#bytesSinceSnapshot) await this.#storeSnapshot(writer);
    return true;
  }

  async #append(writer: ControllerWriter, values: readonly Uint8Array[]): Promise<void> {
    const { offset } = this.#image.provenance;
    const batch = {
      baseOffset: offset + 1,
      lastOffset: offset + values.length,
      epoch: writer.epoch,
      appendedAtMs: Math.floor(this.#clock.nowMs()),
      values,
    };
    await writer.append(batch, this.#image);
    this.#commit(batch);
  }

  #commit({ values, lastOffset: offset, epoch, appendedAtMs: timestampMs }: CommittedBatch): void {
    this.#image = replay(this.#image, values, { offset, epoch, timestampMs });
    for (const { byteLength } of values) this.#bytesSinceSnapshot += byteLength;
  }

  async #storeSnapshot(writer: ControllerWriter): Promise<void> {
    const { offset, epoch, timestampMs: lastContainedLogTimestampMs } = this.#image.provenance;
    const values = Array.from(recordsOfImage(this.#image), encodeMetadataRecord);
    this.#bytesSinceSnapshot = 0;
    await writer.storeSnapshot({
      endOffset: offset + 1,
      epoch,
      lastContainedLogTimestampMs,
      values,
    });
  }
}

function replay(
  base: MetadataImage,
  values: readonly Uint8Array[],
  provenance: Provenance,
): MetadataImage {
  const delta = new MetadataDelta(base);
  for (const value of values) delta.replay(decodeMetadataRecord(value));
  return delta.apply(provenance);
}

function inBatches(records: readonly MetadataRecordInput[]): readonly (readonly Uint8Array[])[] {
  const batches: Uint8Array[][] = [];
  let room = 0;
  for (const value of records.map(encodeMetadataRecord)) {
    if (room < value.byteLength) {
      batches.push([]);
      room = BATCH_BYTES_MAX;
    }
    batches.at(-1)?.push(value);
    room -= value.byteLength;
  }
  return batches;
}
