import { isInternal, partitionOf } from '../disk/disk-state.ts';

export interface LeftOut {
  /** Of folders and files. */
  readonly paths: ReadonlySet<string>;
  /** What the learner will miss, such as `test-0`. Sorted. */
  readonly names: readonly string[];
}

/** A smaller file may be the learner's work. */
const looseBytesMin = 8_388_608;

/**
 * Chooses what a saved lab leaves out, so that the rest fits into the limit: what brokers have deleted, then the largest
 * partitions and files. Kafka's internal topics stay, because a cluster does not work without them.
 */
export function leaveOut(
  files: readonly { readonly path: string; readonly sizeBytes: number }[],
  limitBytes: number,
): LeftOut {
  const paths = new Set<string>();
  const sizes = new Map<string, number>();
  let totalBytes = 0;
  for (const { path, sizeBytes } of files) {
    const partition = partitionOf(path);
    if (partition?.isDeleted) paths.add(partition.folder);
    else if (partition && path.endsWith('.deleted')) paths.add(path);
    else {
      totalBytes += sizeBytes;
      const unit = partition?.folder ?? path;
      if (mayBeLeftOut(partition?.topic, sizeBytes))
        sizes.set(unit, (sizes.get(unit) ?? 0) + sizeBytes);
    }
  }
  const largest = takeLargest(sizes, totalBytes - limitBytes);
  const names = new Set(largest.map((path) => path.slice(path.lastIndexOf('/') + 1)));
  return { paths: new Set([...paths, ...largest]), names: [...names].sort() };
}

function mayBeLeftOut(topic: string | undefined, sizeBytes: number): boolean {
  return topic === undefined ? looseBytesMin <= sizeBytes : !isInternal(topic);
}

function takeLargest(sizes: ReadonlyMap<string, number>, excessBytes: number): readonly string[] {
  const taken: string[] = [];
  let takenBytes = 0;
  for (const [path, sizeBytes] of [...sizes].sort(([, a], [, b]) => b - a)) {
    if (excessBytes <= takenBytes) break;
    taken.push(path);
    takenBytes += sizeBytes;
  }
  return taken;
}
