import type { MetadataImage } from '../../controller/image/metadata-image.ts';
import type { CommittedBatch, LoadedSnapshot } from '../../raft/raft-listener.ts';
import { type Caller, transact } from '../../zookeeper/client/znodes.ts';
import { ignoring } from '../../zookeeper/wire/keeper-error.ts';
import { encodeBody, type PartRequest } from '../../zookeeper/wire/messages.ts';
import { type Election, epochPath } from './controller-election.ts';
import { batchCreation, MULTI_BYTES_MAX, snapshotWrites } from './znode-log.ts';
import { ZnodeMirror } from './znode-mirror.ts';

const PART_HEADER_BYTES = 9;

/**
 * The writes of one controller epoch. Each is a multi that first checks the version of `/controller_epoch`, so a
 * controller that was replaced changes nothing. The methods reject with KeeperError and may be repeated then.
 */
export class ControllerWriter {
  readonly #client: Caller;
  readonly #election: Election;
  /** Undefined while Kafka's znodes may differ from the metadata. */
  #mirror: ZnodeMirror | undefined;

  constructor(client: Caller, election: Election) {
    this.#client = client;
    this.#election = election;
  }

  get epoch(): number {
    return this.#election.epoch;
  }

  /**
   * Stores a batch, and Kafka's znodes in the same multi. Stores only the batch if both together are too large, or if
   * a client has changed the znodes. `repair` then writes them.
   */
  async append(batch: CommittedBatch, before: MetadataImage): Promise<void> {
    const mirror = this.#mirror;
    this.#mirror = undefined;
    const stored = batchCreation(batch);
    const all = mirror && [stored, ...mirror.apply(before, batch.values)];
    if (all !== undefined && sizeOf(all) <= MULTI_BYTES_MAX) {
      await this.write(all);
      this.#mirror = mirror;
    } else {
      // The batch exists if the reply to an earlier attempt was lost. No other broker passes the check.
      await this.write([stored]).catch(ignoring('NodeExists'));
    }
  }

  /** Makes Kafka's znodes agree with the committed metadata, if they may differ. */
  async repair(image: MetadataImage): Promise<void> {
    if (this.#mirror !== undefined) return;
    const mirror = await ZnodeMirror.load(this.#client, this.#election.epoch);
    await this.#writeAll(mirror.repair(image));
    this.#mirror = mirror;
  }

  async storeSnapshot(snapshot: LoadedSnapshot): Promise<void> {
    await this.#writeAll(await snapshotWrites(this.#client, snapshot));
  }

  /** Writes the parts in order, with as few multis as possible. */
  async #writeAll(parts: readonly PartRequest[]): Promise<void> {
    const multi: PartRequest[] = [];
    let bytes = 0;
    for (const part of parts) {
      if (MULTI_BYTES_MAX < bytes + sizeOf([part])) {
        await this.write(multi.splice(0));
        bytes = 0;
      }
      multi.push(part);
      bytes += sizeOf([part]);
    }
    await this.write(multi);
  }

  async write(parts: readonly PartRequest[]): Promise<void> {
    if (parts.length === 0) return;
    const fence = { op: 'check', path: epochPath, version: this.#election.epochVersion } as const;
    await transact(this.#client, [fence, ...parts]);
  }
}

/** Returns the size of parts in a multi, in bytes. */
export function sizeOf(parts: readonly PartRequest[]): number {
  return parts.reduce(
    (sum, part) => sum + PART_HEADER_BYTES + encodeBody('request', part).byteLength,
    0,
  );
}
