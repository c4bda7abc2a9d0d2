// `npm run bridge`: installs if necessary, and runs `brokerlab bridge`. It needs no build.
import { bundledNode, installIfNeeded, run } from './lib.mjs';

installIfNeeded();
run(bundledNode(), ['src/package/bin/brokerlab.ts', 'bridge', ...process.argv.slice(2)]);
