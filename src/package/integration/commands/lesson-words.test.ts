import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { refuseUnknownWords, wordsOf } from './lesson-words.ts';

const project = mkdtempSync(join(tmpdir(), 'lesson-words-'));
mkdirSync(join(project, 'lessons/01-basics/02-teapot'), { recursive: true });
writeFileSync(join(project, 'lessons/01-basics/02-teapot/lab.yaml'), '');
writeFileSync(join(project, 'astro.config.mjs'), "({ base: '/training/', languages: ['pt-BR'] })");
afterAll(() => rmSync(project, { recursive: true }));

test.for([
  ['02-taepot', '02-teapot'],
  ['teapod', 'teapot'],
  ['01-basic/02-teapod', '01-basics/02-teapot'],
])('%s is refused without a build', ([word, nearest]) => {
  expect(() => refuseUnknownWords([word!], project)).toThrow(`Did you mean ${nearest}?`);
});

test.for(['teapot', 'pt-BR', '00-start', '/training/en/01-basics/02-teapot/'])(
  '%s may be in an address',
  (word) => {
    expect(() => refuseUnknownWords([word], project)).not.toThrow();
  },
);

test.for([
  ['lessons/01-basics/02-teapot/en.mdx', '01-basics/02-teapot'],
  ['.\\lessons\\01-basics\\02-teapot\\', '01-basics/02-teapot'],
  ['/en/01-basics/', '/en/01-basics/'],
  ['teapot', 'teapot'],
])('the operand %s stands for %s', ([operand, word]) => {
  expect(wordsOf([operand], project)).toEqual([word]);
});
