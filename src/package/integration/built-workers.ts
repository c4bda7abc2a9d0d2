// The lab's workers are the same in every course. So a course copies those of Brokerlab's built site.
import { copyFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin, Rolldown } from 'vite';
import { packageRoot } from '../server/package-root.ts';
import { licencesFile, licencesOf } from './licences.ts';

/** By a worker's source file: its files in `dist/`, the entry first. */
type BuiltWorkers = Record<string, readonly string[]>;

const listFile = 'workers.json';

export function readBuiltWorkers(): Readonly<BuiltWorkers> {
  return JSON.parse(readFileSync(join(packageRoot, 'dist', listFile), 'utf8'));
}

/**
 * Also copies the licences, and writes each file's gzipped copy. The names have hashes, so `cache` stores those for the
 * next build.
 */
export function copyBuiltWorkers(dist: string, cache: string): void {
  cpSync(join(packageRoot, 'dist', licencesFile), join(dist, licencesFile), { force: false });
  mkdirSync(join(cache, '_astro'), { recursive: true });
  for (const path of new Set(Object.values(readBuiltWorkers()).flat())) {
    const source = join(packageRoot, 'dist', path);
    const gzipped = join(cache, `${path}.gz`);
    if (!existsSync(gzipped)) writeFileSync(gzipped, gzipSync(readFileSync(source)));
    copyFileSync(source, join(dist, path));
    copyFileSync(gzipped, join(dist, `${path}.gz`));
  }
}

/** Returns the two plugins that write the list, and the licences of the site with its workers. */
export function listWorkers(): { readonly ofWorkers: Plugin; readonly ofSite: Plugin } {
  const workers: BuiltWorkers = {};
  // The pages name the font while they are rendered, so no chunk has it.
  const modules = ['node_modules/@fontsource/ibm-plex-mono'];
  return {
    ofWorkers: {
      name: 'collect-worker',
      generateBundle(_, bundle) {
        modules.push(...modulesOf(bundle));
        for (const file of Object.values(bundle)) {
          if (file.type !== 'chunk' || !file.isEntry) continue;
          const source = relative(packageRoot, file.facadeModuleId ?? '').replaceAll('\\', '/');
          workers[source] = [...new Set([file.fileName, ...Object.keys(bundle)])];
        }
      },
    },
    ofSite: {
      name: 'list-workers',
      applyToEnvironment: ({ name }) => name === 'client',
      generateBundle(_, bundle) {
        const source = JSON.stringify(workers, Object.keys(workers).sort());
        this.emitFile({ type: 'asset', fileName: listFile, source });
        const licences = licencesOf([...modules, ...modulesOf(bundle)]);
        this.emitFile({ type: 'asset', fileName: licencesFile, source: licences });
      },
    },
  };
}

function modulesOf(bundle: Rolldown.OutputBundle): readonly string[] {
  return Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}
