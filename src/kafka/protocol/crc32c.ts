import { createFolder, type Folder } from './crc32c-folder.ts';

/** The Castagnoli polynomial with its bits reversed (RFC 3720, appendix B.4). */
const POLYNOMIAL = 0x82f63b78;
const SLICES = 16;
/** 16 tables with 256 entries each. Table n has the effect of a byte on the CRC after n more bytes. */
const TABLES = buildTables();
/** For less, the tables are as fast. */
const FOLDED_BYTES_MIN = 2_048;
/** Undefined until it is first needed, null where WebAssembly has no SIMD. */
let folder: Folder | null | undefined;

/** Returns the CRC-32C of `bytes` from `start` to `end` as an unsigned number, as in record batches. */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.byteLength): number {
  return crc32cUpdate(0, bytes, start, end) >>> 0;
}

/** Continues a CRC with more bytes. Pass 0 first, then the previous result. Both are int32. */
export function crc32cUpdate(
  crc: number,
  bytes: Uint8Array,
  start = 0,
  end = bytes.byteLength,
): number {
  let result = crc;
  let at = start;
  while (FOLDED_BYTES_MIN <= end - at) {
    if (folder === undefined) folder = createFolder() ?? null;
    if (folder === null) break;
    const part = bytes.subarray(at, Math.min(end, at + folder.capacityBytes));
    // The state goes into the data, so the register starts from zero.
    const rest = folder.fold(~result, part);
    result = updateByTables(~0, rest, 0, rest.length);
    at += part.length;
  }
  return updateByTables(result, bytes, at, end);
}

/**
 * Uses slicing by 16: each round processes 16 bytes with one table per byte. All state is in local variables, because
 * V8 keeps int32 values unboxed only there.
 */
function updateByTables(crc: number, bytes: Uint8Array, start: number, end: number): number {
  const t = TABLES;
  const b = bytes;
  let state = ~crc;
  let i = start;
  for (const last = end - SLICES; i <= last; i += SLICES) {
    // The indexes are always valid. A cast has no cost, but a default value would be slower.
    state ^=
      (b[i] as number) |
      ((b[i + 1] as number) << 8) |
      ((b[i + 2] as number) << 16) |
      ((b[i + 3] as number) << 24);
    state =
      (t[3840 + (state & 255)] as number) ^
      (t[3584 + ((state >>> 8) & 255)] as number) ^
      (t[3328 + ((state >>> 16) & 255)] as number) ^
      (t[3072 + (state >>> 24)] as number) ^
      (t[2816 + (b[i + 4] as number)] as number) ^
      (t[2560 + (b[i + 5] as number)] as number) ^
      (t[2304 + (b[i + 6] as number)] as number) ^
      (t[2048 + (b[i + 7] as number)] as number) ^
      (t[1792 + (b[i + 8] as number)] as number) ^
      (t[1536 + (b[i + 9] as number)] as number) ^
      (t[1280 + (b[i + 10] as number)] as number) ^
      (t[1024 + (b[i + 11] as number)] as number) ^
      (t[768 + (b[i + 12] as number)] as number) ^
      (t[512 + (b[i + 13] as number)] as number) ^
      (t[256 + (b[i + 14] as number)] as number) ^
      (t[b[i + 15] as number] as number);
  }
  for (; i < end; i++) {
    state = (t[(state ^ (b[i] as number)) & 255] as number) ^ (state >>> 8);
  }
  return ~state;
}

function buildTables(): Int32Array {
  const tables = new Int32Array(SLICES * 256);
  for (let i = 0; i < 256; i++) {
    let value = i;
    for (let bit = 0; bit < 8; bit++) value = (value >>> 1) ^ (value & 1 ? POLYNOMIAL : 0);
    tables[i] = value;
  }
  for (let i = 256; i < tables.length; i++) {
    const previous = tables[i - 256] ?? 0;
    tables[i] = (tables[previous & 255] ?? 0) ^ (previous >>> 8);
  }
  return tables;
}
