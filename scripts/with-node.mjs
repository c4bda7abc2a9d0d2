// Runs a script with the project's own Node, so that all machines use the same version.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { bundledNode, installIfNeeded, root } from './lib.mjs';

if (!existsSync(join(root, 'node_modules'))) installIfNeeded();
const child = spawn(bundledNode(), process.argv.slice(2), { stdio: 'inherit' });
// The script also gets Ctrl-C. This process waits until the script has cleaned up.
process.on('SIGINT', () => {});
for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, (received) => child.kill(received));
child.once('exit', (status, signal) => {
  process.exit(status ?? 128 + constants.signals[signal ?? 'SIGTERM']);
});
