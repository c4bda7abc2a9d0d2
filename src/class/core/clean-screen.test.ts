import { expect, test } from 'vitest';
import { cleanScreen } from './clean-screen.ts';

test('colours, moves of the cursor, blanks and text stay', () => {
  const screen = '\u001b[1;38;5;10mworker1\u001b[0m$ ls\r\n\u001b[3C世界 é\u001b[2X\u001b[12;40H';
  expect(cleanScreen(screen)).toBe(screen);
});

test.each([
  ['a title', '\u001b]0;rm -rf /\u0007'],
  ['a title that ends with ST', '\u001b]2;title\u001b\\'],
  ['the clipboard', '\u001b]52;c;cm0gLXJmIC8=\u0007'],
  ['a link', '\u001b]8;;javascript:alert(1)\u001b\\'],
  ['a report of the status', '\u001b[6n\u001b[c\u001b[>c\u001b[5n'],
  ['a request of settings', '\u001bP$q"p\u001b\\\u001bP+q544e\u001b\\'],
  ['a report of the window', '\u001b[21t\u001b[18t'],
  ['reports of the mouse and of the focus', '\u001b[?1003h\u001b[?1004h\u001b[?2004h'],
  ['a reset and another character set', '\u001bc\u001b(0\u001b#8\u001b%G'],
  ['sequences in one character (C1)', '\u009b6n\u009d52;c;eA==\u009c'.replaceAll(/[ -~]/g, '')],
  ['other control characters', '\u0000\u0005\u0007\u0008\u000b\u000e\u007f'],
  ['a sequence without an end', '\u001b]52;c;cm0'],
  ['a sequence with an endless number', `\u001b[${'9'.repeat(90)}`],
])('%s is removed', (_, hostile) => {
  expect(cleanScreen(`a${hostile}`)).toBe('a');
});

test('no escape sequence but drawing survives, whatever surrounds it', () => {
  const parts = ['\u001b', '[', ']', '52;', '6n', 'm', 'P', '\\', '\u0007', '1', '\u009b', '\n'];
  let seed = 7;
  const next = () => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed;
  };
  for (let run = 0; run < 20_000; run += 1) {
    const data = Array.from({ length: 8 }, () => parts[next() % parts.length]).join('');
    const [start, ...sequences] = cleanScreen(data).split('\u001b');
    for (const sequence of sequences) {
      expect(sequence, JSON.stringify(data)).toMatch(
        /^\[[\d;:]*[A-DHKXm][^\p{Cc}]*(?:\n[^\p{Cc}]*)*$/u,
      );
    }
    expect(start, JSON.stringify(data)).toMatch(/^[^\p{Cc}]*(?:\n[^\p{Cc}]*)*$/u);
  }
});
