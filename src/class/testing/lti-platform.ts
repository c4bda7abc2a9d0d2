import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { projectRoot } from '../../testing/project-root.ts';

const env = { ...process.env, PYTHONPATH: join(projectRoot, '.cache', 'lti') };

/** Needs `python3 -m pip install --target .cache/lti lti1p3platform==0.1.8`. */
export const hasLtiPlatform: boolean =
  spawnSync('python3', ['-c', 'import lti1p3platform.ltiplatform'], { env }).status === 0;

/** Starts a learning platform for the tool at this address, and returns its own. It ends with the test. */
export async function startLtiPlatform(tool: string): Promise<string> {
  const script = join(import.meta.dirname, 'lti_platform.py');
  const child = spawn('python3', [script, tool], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  return String(await once(child.stdout, 'data')).trim();
}
