import { expect, test } from 'vitest';
import { zipEntries } from './file-names.ts';

test('names in a zip stay in their folder, unpack on Windows, and never collide', () => {
  const home = {
    '/home/learner/a.ts': '1',
    '/home/learner/A.ts': '2',
    '/home/learner/..\\nul': '3',
  };
  const files = { 'p/l': { worker1: home } };
  const other = { 'p/l': { worker1: { '/aux.txt': '4' } } };
  expect(
    zipEntries([
      { folder: '../王伟', files },
      { folder: '..:王伟', files: other },
      { folder: '..', files: other },
    ]),
  ).toEqual({
    '.._王伟/p/l/worker1/a.ts': '1',
    '.._王伟/p/l/worker1/A.ts (2)': '2',
    '.._王伟/p/l/worker1/.._nul': '3',
    '.._王伟 (2)/p/l/worker1/_aux.txt': '4',
    '._/p/l/worker1/_aux.txt': '4',
  });
});
