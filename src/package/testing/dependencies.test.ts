import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectRoot } from '../../testing/project-root.ts';

interface PackageFile {
  readonly devDependencies: Readonly<Record<string, string>>;
}

const document = readFileSync(join(projectRoot, 'docs', 'DEPENDENCIES.md'), 'utf8');
const packages = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as PackageFile;

/** Returns the first column of a section's table. `@scope/*` stands for all packages of a scope. */
function namesIn(heading: string): readonly string[] {
  const [, section = ''] = document.split(`## ${heading}\n`);
  const [table = ''] = section.split('\n## ');
  return table
    .split('\n')
    .filter((line) => line.startsWith('| '))
    .flatMap((line) => (line.split('|')[1] ?? '').trim().split(', '))
    .filter((name) => name !== 'package');
}

test('the package installs no other package', () => {
  expect(packages).not.toHaveProperty('dependencies');
  const optional = Object.keys(packages.peerDependencies).map((name) => [name, { optional: true }]);
  expect(packages.peerDependenciesMeta).toEqual(Object.fromEntries(optional));
});

test('docs/DEPENDENCIES.md names every package and no other', () => {
  const installed = packages.devDependencies;
  const names = ['In the product', 'For development'].flatMap(namesIn);
  const stars = names.filter((name) => name.endsWith('/*')).map((name) => name.slice(0, -1));
  const own = Object.keys(installed).filter(
    (name) => !stars.some((scope) => name.startsWith(scope)),
  );
  expect(names.filter((name) => !name.endsWith('/*')).toSorted()).toEqual(own.toSorted());
});
