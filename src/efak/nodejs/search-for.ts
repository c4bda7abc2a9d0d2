import type { TextSearch } from '../records/byte-search.ts';

/** Searches with Node's native code. It is several times faster than JavaScript, unless the first letter is frequent. */
export function searchFor(text: string): TextSearch {
  const wanted = Buffer.from(text);
  return {
    isIn: (bytes) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(wanted),
  };
}
