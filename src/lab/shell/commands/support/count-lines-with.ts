import type { ByteSource } from '../../../../base/program.ts';
import { chunksOf, concatenate } from '../../streams.ts';

const newline = 10;

/** Counts the lines that contain a text, without decoding them. The text is not empty, and has no newline. */
export async function countLinesWith(source: ByteSource, text: Uint8Array): Promise<number> {
  let count = 0;
  /** The end of the last chunk, where the text may begin. Undefined if that line has been counted. */
  let rest: Uint8Array | undefined = new Uint8Array(0);
  for await (const chunk of chunksOf(source)) {
    const bytes: Uint8Array = rest?.length ? concatenate([rest, chunk]) : chunk;
    let at: number = rest ? 0 : afterLine(bytes, 0);
    for (let found = find(bytes, text, at); found >= 0; found = find(bytes, text, at)) {
      count++;
      at = afterLine(bytes, found + text.length);
    }
    rest = at < 0 ? undefined : bytes.slice(Math.max(at, bytes.length - text.length + 1));
  }
  return count;
}

/** Returns -1 if the line does not end in these bytes. */
function afterLine(bytes: Uint8Array, from: number): number {
  const at = bytes.indexOf(newline, from);
  return at < 0 ? -1 : at + 1;
}

function find(bytes: Uint8Array, text: Uint8Array, from: number): number {
  if (from < 0) return -1;
  const first = text[0] ?? 0;
  for (let at = bytes.indexOf(first, from); at >= 0; at = bytes.indexOf(first, at + 1)) {
    let length = 1;
    while (length < text.length && bytes[at + length] === text[length]) length++;
    if (length === text.length) return at;
  }
  return -1;
}
