import { type BlockStore, ballastId, type Chunks, sizeOf } from './block-store.ts';
import { pageBytes } from './lab-disk.ts';

/** Port: files of a fixed size. It gets one call at a time. */
export interface SlotFiles {
  /** Rejects when the storage is full. */
  create(name: string, sizeBytes: number): Promise<void>;
  write(name: string, at: number, bytes: Uint8Array): Promise<void>;
  read(name: string, at: number, target: Uint8Array): Promise<void>;
  remove(name: string): Promise<void>;
}

interface SlotFile {
  readonly name: string;
  usedSlots: number;
}

/** The room for one page in a file. */
interface Slot {
  readonly file: SlotFile;
  readonly at: number;
}

/** 64 MiB. Opening and closing a file costs a browser more than reading a block. */
const slotsPerFile = 256;

/**
 * Stores blocks in the slots of a few large files, and reads any part of a block straight into the caller's buffer. New
 * blocks use the slots of removed ones, and a file is removed with its last block.
 */
export class SlottedBlocks implements BlockStore {
  readonly #files: SlotFiles;
  readonly #blocks = new Map<number, readonly Slot[]>();
  #free: Slot[] = [];
  #lastFile = 0;
  #lastCall: Promise<unknown> = Promise.resolve();

  constructor(files: SlotFiles) {
    this.#files = files;
  }

  put(id: number, chunks: Chunks): Promise<void> {
    return this.#inOrder(async () => {
      const count = Math.ceil(sizeOf(chunks) / pageBytes);
      while (this.#free.length < count)
        await this.#addFile(id === ballastId ? count : slotsPerFile);
      const slots = this.#free.splice(0, count);
      for (const { file } of slots) file.usedSlots += 1;
      this.#blocks.set(id, slots);
      let offset = 0;
      for (const chunk of chunks) {
        await this.#copy('write', id, offset, chunk);
        offset += chunk.length;
      }
    });
  }

  read(id: number, offset: number, target: Uint8Array): Promise<void> {
    return this.#inOrder(() => this.#copy('read', id, offset, target));
  }

  remove(id: number): Promise<void> {
    return this.#inOrder(async () => {
      const slots = this.#blocks.get(id) ?? [];
      this.#blocks.delete(id);
      this.#free.push(...slots);
      for (const { file } of slots) file.usedSlots -= 1;
      const empty = new Set(slots.map(({ file }) => file).filter((file) => file.usedSlots === 0));
      if (0 < empty.size) this.#free = this.#free.filter(({ file }) => !empty.has(file));
      for (const { name } of empty) await this.#files.remove(name);
    });
  }

  /** Runs calls one after another, so that a slot is read before it is used again. */
  #inOrder(call: () => Promise<void>): Promise<void> {
    const result = this.#lastCall.then(call);
    this.#lastCall = result.catch(() => undefined);
    return result;
  }

  /** After a refusal, the next attempt uses the same name. */
  async #addFile(slots: number): Promise<void> {
    const file = { name: `${this.#lastFile + 1}`, usedSlots: 0 };
    await this.#files.create(file.name, slots * pageBytes);
    this.#lastFile += 1;
    for (let slot = 0; slot < slots; slot++) this.#free.push({ file, at: slot * pageBytes });
  }

  async #copy(way: 'read' | 'write', id: number, offset: number, bytes: Uint8Array): Promise<void> {
    for (let done = 0; done < bytes.length; ) {
      const inSlot = (offset + done) % pageBytes;
      const slot = this.#blocks.get(id)?.[(offset + done - inSlot) / pageBytes];
      if (slot === undefined) throw new RangeError(`Block ${id} is missing.`);
      const part = bytes.subarray(done, done + pageBytes - inSlot);
      await this.#files[way](slot.file.name, slot.at + inSlot, part);
      done += part.length;
    }
  }
}
