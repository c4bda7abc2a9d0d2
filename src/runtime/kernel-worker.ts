/// <reference lib="webworker" />
import { BrowserScheduler } from '../host/browser/browser-scheduler.ts';
import { OpfsDiskPool } from '../host/browser/opfs-disk-pool.ts';
import type { HostCalls, HostEvent, KernelBoot, KernelBooted } from './host-calls.ts';
import { IndexedLabStore } from './indexed-lab-store.ts';
import { hostCalls } from './kernel/host-service.ts';
import { Kernel } from './kernel/kernel.ts';
import type { KernelHost } from './kernel/kernel-services.ts';
import { LabKeeper } from './kernel/lab-keeper.ts';
import { type Port, wrapPort } from './port.ts';
import type { KeepingState } from './provider.ts';
import { type Handlers, serveCalls } from './rpc.ts';
import { storageAnswer } from './storage-answer.ts';
import { pooledWorkers } from './worker-pool.ts';

/** On some systems the disk is memory, too. Then files move there only when memory is almost full. */
const memoryDiskSpillAboveBytes = 1_342_177_280;

/** The worker in which the lab's kernel runs. Its first message is the page's port. */
const disks = storageAnswer(OpfsDiskPool.open());

self.onmessage = (event: MessageEvent<MessagePort>) => servePage(wrapPort(event.data));

function servePage(page: Port): void {
  const unbooted: Handlers<Pick<HostCalls, 'boot'>> = {
    async boot(request) {
      const { kernel, booted } = await bootKernel(request);
      const { keeper, restored } = await keepLab(kernel, page, request.keepAs);
      const calls: Handlers<Omit<HostCalls, 'boot'>> = {
        ...hostCalls(kernel, page),
        keepNow: async () => await keeper?.saveNow(),
      };
      serveCalls(kernel.writes.takenBefore(page), calls);
      return { ...booted, restored };
    },
  };
  serveCalls(page, unbooted);
}

async function bootKernel(
  request: KernelBoot,
): Promise<{ readonly kernel: Kernel; readonly booted: Omit<KernelBooted, 'restored'> }> {
  const host = await workerHost(request);
  const pool = await disks;
  const spillAboveBytes = pool?.isMemory ? memoryDiskSpillAboveBytes : request.spillAboveBytes;
  const kernel = new Kernel({ ...request, spillAboveBytes }, { ...host, disks: pool });
  if (request.gateway !== undefined) {
    const { GatewayEndpoint } = await import('./gateway-endpoint.ts');
    new GatewayEndpoint(request.gateway, kernel.switchboard, new BrowserScheduler()).listen();
  }
  return { kernel, booted: { disk: pool ? 'opfs' : 'memory' } };
}

/** File content of all machines that the browser keeps for one lab. */
const keptBytesMax = 201_326_592;

async function keepLab(kernel: Kernel, page: Port, labId: string | undefined) {
  if (labId === undefined) return {};
  const tell = (state: KeepingState) => page.post({ event: 'keeping', state } satisfies HostEvent);
  const store = await IndexedLabStore.open();
  if (store === undefined) {
    // The page listens for events only after `boot` has returned.
    setTimeout(() => tell({ kind: 'failed', reason: 'This browser window keeps no data.' }));
    return {};
  }
  const keeper = new LabKeeper(kernel, store, {
    labId,
    limitBytes: keptBytesMax,
    onFailure: (reason) => tell({ kind: 'failed', reason }),
    onTooLarge: (partitions) => tell({ kind: 'too-large', partitions }),
  });
  return { keeper, restored: await keeper.start() };
}

async function workerHost({
  workers,
  pageWorkers,
  gateway,
}: KernelBoot): Promise<Omit<KernelHost, 'disks'>> {
  return {
    // Firefox learned `waitAsync` late. With a gateway, learners' programs have another origin and cannot share memory.
    sharesMemory:
      gateway === undefined && self.crossOriginIsolated && typeof Atomics.waitAsync === 'function',
    nowMs: () => Date.now(),
    after: (delayMs, task) => {
      setTimeout(task, delayMs);
    },
    startWorker:
      pageWorkers === undefined
        ? pooledWorkers(workers)
        : (await import('./page-workers.ts')).workersOfPage(pageWorkers),
  };
}
