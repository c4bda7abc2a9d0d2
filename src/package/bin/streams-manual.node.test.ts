import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { manualProject } from '../../streams/testing/manual-project.ts';

test('the examples of docs/STREAMS.md pass their tests', () => {
  const project = manualProject();
  const { status, stdout } = spawnSync(process.execPath, ['--test'], {
    cwd: project,
    encoding: 'utf8',
    timeout: 100_000,
  });
  expect(status, stdout).toBe(0);
  expect(stdout).toMatch(/pass 3\b/);
});
