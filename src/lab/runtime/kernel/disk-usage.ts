import { isInternal, partitionOf } from '../disk/disk-state.ts';
import type { DiskUsage, SpaceUser } from '../provider.ts';
import type { KernelServices } from './kernel-services.ts';

const listedMax = 3;
const listedBytesMin = 1_048_576;

/** Returns how full the disk is, and the largest topics and files on it. */
export function diskUsage({ disk, machines }: KernelServices): DiskUsage {
  const users = new Map<string, SpaceUser>();
  for (const { name: machine, files } of machines.values()) {
    for (const [path, node] of files.walk('/')) {
      const user = node.kind === 'file' && userOf(machine, path, node.body.sizeBytes);
      if (!user) continue;
      const key = user.kind === 'topic' ? user.name : `${machine}:${path}`;
      users.set(key, { ...user, sizeBytes: user.sizeBytes + (users.get(key)?.sizeBytes ?? 0) });
    }
  }
  const largest = [...users.values()]
    .filter(({ sizeBytes }) => listedBytesMin <= sizeBytes)
    .sort((a, b) => b.sizeBytes - a.sizeBytes)
    .slice(0, listedMax);
  return { usedBytes: disk.usedBytes, sizeBytes: disk.sizeBytes, isFull: disk.isFull, largest };
}

/** Returns undefined for a file that the learner must leave to the broker. */
function userOf(machine: string, path: string, sizeBytes: number): SpaceUser | undefined {
  const partition = partitionOf(path);
  if (partition === undefined) {
    return sizeBytes < 16 * listedBytesMin
      ? undefined
      : { kind: 'file', name: path, machine, sizeBytes };
  }
  if (partition.isDeleted || path.endsWith('.deleted') || isInternal(partition.topic))
    return undefined;
  return { kind: 'topic', name: partition.topic, machine, sizeBytes };
}
