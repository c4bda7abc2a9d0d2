import type { RandomAccessFile } from '../../../base/file-system.ts';
import { batchLayout, logOverheadBytes } from '../../protocol/records/batch-layout.ts';

/**
 * Returns whether an intact message of format 0 or 1 starts at `position`. Only its checksum tells it from a torn
 * batch, whose magic byte may be 0 too.
 */
export async function isLegacyMessage(log: RandomAccessFile, position: number): Promise<boolean> {
  const head = await log.read(position, batchLayout.magic);
  const view = new DataView(head.buffer, head.byteOffset, head.byteLength);
  const start = position + batchLayout.magic;
  const end = position + logOverheadBytes + view.getInt32(batchLayout.batchLength);
  if (log.sizeBytes < end) return false;
  return crc32(await log.read(start, end - start)) === view.getUint32(logOverheadBytes);
}

/** The old formats use zip's CRC-32, not CRC-32C. */
function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}
