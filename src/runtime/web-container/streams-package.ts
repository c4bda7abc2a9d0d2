import type { FileContent } from '../provider.ts';

/** Node finds a package in this folder from every program of the machine. */
export const streamsPackage = '/node_modules/brokerlab';

/** Returns the files of the package `brokerlab` in a container. `bundles` has its code by file name. */
export function streamsPackageFiles(
  bundles: readonly (readonly [string, Uint8Array])[],
): Record<string, FileContent> {
  const exports = { './streams': './lab-streams.mjs', './typescript': './typescript.mjs' };
  const manifest = JSON.stringify({ name: 'brokerlab', type: 'module', exports });
  const files = [...bundles, ['package.json', manifest] as const];
  return Object.fromEntries(
    files.map(([name, content]) => [`${streamsPackage}/${name}`, { content }]),
  );
}
