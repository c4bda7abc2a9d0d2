import { expect, test } from 'vitest';
import { syntaxErrorsIn } from './syntax-errors.ts';

test('only a program that cannot be parsed is named, with the line of its error', () => {
  const worker1 = {
    '/home/learner/Good.ts':
      '#!/usr/bin/env node\nconst n: number = await f<string>(import.meta.url);',
    '/home/learner/old.cjs': 'if (!require("fs")) return;',
    '/home/learner/notes.txt': 'not a program (',
    '/home/learner/Count.ts': 'const n = 1;\nlines.map(line -> line);',
  };
  expect(syntaxErrorsIn({ 'a/b': { worker1 } })).toEqual([
    expect.stringMatching(/^Count\.ts: Unexpected token.*\(2:\d+\)$/),
  ]);
});
