import { expect, test } from 'vitest';
import { crc32c, crc32cUpdate } from './crc32c.ts';

const text = (value: string) => new TextEncoder().encode(value);

test('crc32c gives the values of RFC 3720, appendix B.4', () => {
  expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
  expect(crc32c(new Uint8Array(32).fill(0xff))).toBe(0x62a8ab43);
  expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => i))).toBe(0x46dd794e);
  expect(crc32c(text('123456789'))).toBe(0xe3069283);
  expect(crc32c(new Uint8Array(0))).toBe(0);
});

test('crc32c of chunks is the crc32c of the whole, wherever the chunks are cut', () => {
  const whole = Uint8Array.from({ length: 100 }, (_, i) => (i * 37) & 255);
  for (let cut = 0; cut <= whole.length; cut++) {
    const head = crc32cUpdate(0, whole, 0, cut);
    expect(crc32cUpdate(head, whole, cut) >>> 0).toBe(crc32c(whole));
  }
});

test('crc32c of long data is that of its short parts', () => {
  const whole = Uint8Array.from({ length: 300_000 }, (_, i) => (i * i * 37) >>> 3);
  for (const length of [2_047, 2_048, 2_063, 16_384, 131_072, 131_073, 299_999]) {
    let crc = 0;
    for (let at = 1; at <= length; at += 1_000) {
      crc = crc32cUpdate(crc, whole, at, Math.min(at + 1_000, length + 1));
    }
    expect(crc32c(whole, 1, length + 1)).toBe(crc >>> 0);
  }
});
