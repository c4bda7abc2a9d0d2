import type { KernelBoot } from '../host-calls.ts';
import type { LabChange, LabStore, SavedLab } from '../kernel/lab-store.ts';
import { openChannel, wrapPort } from '../port.ts';
import { RpcClient, serveCalls } from '../rpc.ts';

/** What the page tells a kernel in a container. A container's files are in memory and end with the page. */
export interface ContainerBoot extends KernelBoot {
  readonly memoryBytes: number;
  /** From `lendStore`. Absent where the browser keeps nothing. */
  readonly store?: object | undefined;
}

interface StoreCalls {
  read(labId: string): SavedLab | undefined;
  write(a: { labId: string; change: LabChange }): 'fenced' | undefined;
  remove(labId: string): void;
}

/** Returns a port through which the kernel uses the page's storage. */
export function lendStore(store: LabStore): object {
  const [near, far] = openChannel();
  serveCalls<StoreCalls>(near, {
    read: (labId) => store.read(labId),
    write: ({ labId, change }) => store.write(labId, change),
    remove: (labId) => store.remove(labId),
  });
  return far.raw;
}

export function borrowStore(port: object): LabStore {
  const page = new RpcClient<StoreCalls, never>(wrapPort(port));
  return {
    read: (labId) => page.call('read', labId),
    write: (labId, change) => page.call('write', { labId, change }),
    remove: (labId) => page.call('remove', labId),
  };
}
