import type { FileContent, MachineChanges } from '../provider.ts';
import type { Machine } from './machine.ts';
import type { VirtualFiles } from './virtual-files.ts';

/** Files that a person edits. Logs and data folders of brokers are not kept. */
const savedRoots = ['/home', '/opt', '/etc', '/usr/local'];
const largestSavedBytes = 262_144;
const largestSnapshotBytes = 8_388_608;
/** Brokers create their data and log folders again, so these are not kept. */
const neverSaved = /\/(logs|kafka-logs|kraft-combined-logs)\//;

/** Returns the small files that differ from those of a fresh machine, or that `also` names as `<machine><path>`. */
export async function changesOf(
  machines: ReadonlyMap<string, Machine>,
  also: readonly string[],
): Promise<MachineChanges> {
  const named = new Set(also);
  const changes: Record<string, Readonly<Record<string, FileContent | null>>> = {};
  let space = largestSnapshotBytes;
  for (const [name, { files }] of machines) {
    const changed: Record<string, FileContent | null> = {};
    for (const path of files.removedSinceFresh()) {
      if (isKept(path)) changed[path] = null;
    }
    for await (const [path, content] of changedFiles(files, (each) => named.has(name + each))) {
      space -= content.content.length;
      if (space < 0) break;
      changed[path] = content;
    }
    changes[name] = changed;
  }
  return changes;
}

async function* changedFiles(
  files: VirtualFiles,
  isNamed: (path: string) => boolean,
): AsyncGenerator<readonly [string, FileContent]> {
  for (const root of savedRoots) {
    for (const [path, node] of files.walk(root)) {
      if (node.kind === 'directory' || !(node.isChanged || isNamed(path)) || !isKept(path))
        continue;
      const { sizeBytes } = node.body;
      if (sizeBytes <= largestSavedBytes) {
        yield [path, { content: await node.body.read(0, sizeBytes), mode: node.mode }];
      }
    }
  }
}

function isKept(path: string): boolean {
  return savedRoots.some((root) => path.startsWith(`${root}/`)) && !neverSaved.test(path);
}
