import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder that holds the package and its built site. This file may run from a bundle. */
export const packageRoot: string = findPackage(dirname(fileURLToPath(import.meta.url)));

export function packageVersion(): string {
  return JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')).version;
}

function findPackage(folder: string): string {
  // The bundles' folder has a `package.json` too.
  const isFound = existsSync(join(folder, 'NOTICE')) || dirname(folder) === folder;
  return isFound ? folder : findPackage(dirname(folder));
}
