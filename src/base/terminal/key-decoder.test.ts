import { expect, test } from 'vitest';
import { KeyDecoder } from './key-decoder.ts';

test.for([
  ['\u0003', 'ctrl-c'],
  ['b', 'alt-b'],
  ['\u007f', 'alt-backspace'],
])('after Escape, %j is %s', ([key, name]) => {
  const decoder = new KeyDecoder();
  expect(decoder.push(Uint8Array.of(0x1b))).toEqual([]);
  expect(decoder.push(new TextEncoder().encode(key))).toEqual([{ name }]);
});
