// `brokerlab bridge` as one file, which the site serves.
import { bridge } from '../commands/bridge.ts';
import { exitAfter, runCommand } from '../commands/run-command.ts';

await exitAfter(runCommand('node brokerlab-bridge.mjs', bridge, process.argv.slice(2)));
