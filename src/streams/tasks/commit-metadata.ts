import { fromBase64, toBase64 } from '../../protocol/base64.ts';
import { ByteReader } from '../../protocol/byte-reader.ts';
import { ByteWriter, joinChunks } from '../../protocol/byte-writer.ts';

/** The data that a task commits with each offset (Java's TopicPartitionMetadata). */
export interface CommitMetadata {
  /** The highest timestamp that was processed from the partition. -1 if there was none. */
  readonly partitionTimeMs: number;
  /** By store: windows that closed up to this time have been forwarded (KIP-825). */
  readonly emittedMs: ReadonlyMap<string, number>;
}

/** Version 1 has only the partition's time. */
const version = 2;
const none: CommitMetadata = { partitionTimeMs: -1, emittedMs: new Map() };

export function encodeCommitMetadata({ partitionTimeMs, emittedMs }: CommitMetadata): string {
  const writer = new ByteWriter();
  writer.int8(version);
  writer.int64(Math.trunc(partitionTimeMs));
  if (0 < emittedMs.size) writer.int32(emittedMs.size);
  for (const [storeName, timeMs] of emittedMs) {
    writer.string(storeName, (own, length) => own.int32(length));
    writer.int64(Math.trunc(timeMs));
  }
  return toBase64(joinChunks(writer.chunks()));
}

/** Ignores text in another format, because tools and other consumers may have committed it. */
export function decodeCommitMetadata(text: string): CommitMetadata {
  try {
    const reader = new ByteReader(fromBase64(text) ?? new Uint8Array());
    if (![1, version].includes(reader.int8())) return none;
    const partitionTimeMs = reader.int64();
    const emittedMs = new Map<string, number>();
    for (let left = reader.remaining === 0 ? 0 : reader.int32(); 0 < left; left--) {
      emittedMs.set(reader.string(reader.uint32()), reader.int64());
    }
    return { partitionTimeMs, emittedMs };
  } catch {
    return none;
  }
}
