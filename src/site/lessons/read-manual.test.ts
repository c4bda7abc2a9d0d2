import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { projectRoot } from '../../testing/project-root.ts';
import { readManual } from './read-manual.ts';

test('the site lists the manual’s pages in the order of the README', () => {
  const [, table] = readFileSync(`${projectRoot}/README.md`, 'utf8').split('## Manual');
  const [forUsers] = table.split('| contributors');
  const listed = [...forUsers.matchAll(/\(docs\/(.*?)\.md\)/g)].map(([, it]) => it.toLowerCase());
  const shown = readManual(projectRoot).filter(({ lang }) => lang === 'en');
  // The README links this page under its figures.
  expect(shown.map(({ slug }) => slug).filter((slug) => slug !== 'performance')).toEqual(listed);
});
