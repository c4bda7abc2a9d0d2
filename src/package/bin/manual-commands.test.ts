import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectRoot } from '../../testing/project-root.ts';

const read = (path) => readFileSync(join(projectRoot, path), 'utf8');
const manual = globSync(['README*.md', 'docs/*.md'], { cwd: projectRoot }).map(read).join('\n');

test('every npm script in the manual exists', () => {
  const { scripts } = JSON.parse(read('package.json'));
  const named = Array.from(manual.matchAll(/npm run ([\w:]+)/g), ([, name]) => name);
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(named));
});

test('every test file in the manual exists', () => {
  for (const [, path] of manual.matchAll(/vitest run (src[\w./-]+)/g))
    expect(globSync(`${path}*`, { cwd: projectRoot }), path).not.toEqual([]);
});
