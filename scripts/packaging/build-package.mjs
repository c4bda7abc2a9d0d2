// Builds all that the package holds, as far as it has changed. Runs on Node 20 in a fresh clone.
import {
  buildSandboxesIfNeeded,
  buildSiteIfNeeded,
  bundledNode,
  installIfNeeded,
  runQuietly,
  whenStale,
} from '../lib.mjs';

// The packed course is served from the root, and `npm pack --dry-run` must still install.
for (const name of ['BASE_PATH', 'npm_config_dry_run', 'npm_config_global'])
  delete process.env[name];
installIfNeeded();
buildSandboxesIfNeeded();
buildSiteIfNeeded();
whenStale(
  'package',
  ['src', 'dist/_astro', 'scripts/packaging', 'package.json', 'package-lock.json'],
  () => runQuietly('Building the package', bundledNode(), ['scripts/packaging/build-entries.ts']),
  ['build/package/brokerlab.mjs'],
);
