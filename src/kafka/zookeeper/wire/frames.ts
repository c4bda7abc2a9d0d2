import type { Connection } from '../../../base/network.ts';
import { ByteReader } from '../../protocol/byte-reader.ts';
import { joinChunks } from '../../protocol/byte-writer.ts';
import { DecodeError } from '../../protocol/errors.ts';
import { FrameError, FrameSplitter } from '../../protocol/frame-splitter.ts';
import { encode, int } from './jute.ts';

/** The largest request that a server accepts (`jute.maxbuffer`). */
export const REQUEST_BYTES_MAX = 0xf_ffff;

/** Sends the parts as one frame. Returns false if the connection's buffer is full. */
export function sendFrame(connection: Connection, ...parts: readonly Uint8Array[]): boolean {
  const size = parts.reduce((sum, part) => sum + part.byteLength, 0);
  return connection.write([joinChunks([encode(int, size), ...parts])]);
}

/** Starts a connection and passes on its frames. Closes it if a frame is too large or `onFrame` cannot decode it. */
export function receiveFrames(
  connection: Connection,
  bytesMax: number,
  handler: { onFrame(frame: ByteReader): void; onClose(): void },
): void {
  const splitter = new FrameSplitter(bytesMax);
  connection.start({
    onData(chunk) {
      try {
        for (const frame of splitter.push(chunk)) handler.onFrame(new ByteReader(frame));
      } catch (error) {
        if (!(error instanceof FrameError || error instanceof DecodeError)) throw error;
        connection.dispose();
      }
    },
    onEnd: () => connection.dispose(),
    onClose: () => handler.onClose(),
  });
}
