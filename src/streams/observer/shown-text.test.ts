import { expect, test } from 'vitest';
import { shownValue } from './shown-text.ts';

test.each([
  [new TextEncoder().encode('elephant'), 'elephant'],
  [Uint8Array.of(0, 0, 0, 0, 0, 0, 1, 1), '257'],
  [Uint8Array.of(0xe8, 0x8c, 0xb6, 0, 0xff), '茶 0x00ff'],
  [[{ a: 1 }], '[{"a":1}]'],
  [{ newValue: 2, oldValue: null }, '2'],
  [{ total: 1n }, '{"total":"1"}'],
  [Object.assign(Object.create(null), { total: 1 }), '[object]'],
  ['x'.repeat(81), `${'x'.repeat(80)}…`],
])('shows value %#', (value, text) => {
  expect(shownValue(value)).toBe(text);
});
