import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { programs } from './programs.ts';

test('each tool has a batch file that runs its script', () => {
  for (const name of Object.keys(programs)) {
    const path = `../../../sandboxes/kafka/bin/windows/${name.replace(/\.sh$/, '')}.bat`;
    expect(readFileSync(new URL(path, import.meta.url), 'utf8').trim()).toBe(
      `@node "%~dp0..\\${name}" %*`,
    );
  }
});

test.for(Object.keys(programs))('the script %s starts the tool of its name', (name) => {
  const script = readFileSync(
    new URL(`../../../sandboxes/kafka/bin/${name}`, import.meta.url),
    'utf8',
  );
  expect(script).toContain(`require('./run.cjs')('${name}')`);
});
