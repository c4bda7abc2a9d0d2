import type { KernelServices } from './kernel-services.ts';
import {
  type LabIndex,
  type LabStore,
  type SavedMachine,
  type SavedNode,
  type SavedPage,
  savedPageBytes,
} from './lab-store.ts';
import type { Machine } from './machine.ts';
import { nullPath } from './process-calls.ts';
import type { FileNode, Node } from './virtual-files.ts';

export interface KeeperOptions {
  readonly labId: string;
  /** The most file content, over all machines, that is kept. */
  readonly limitBytes: number;
  /** Called once, when the browser's storage is full. */
  readonly onFailure: (reason: string) => void;
  /** Called when the list of partitions whose logs are too large to keep changes. */
  readonly onTooLarge: (partitions: readonly string[]) => void;
}

const saveEveryMs = 1_000;
/** A lab that writes more than this in a second is running a performance test. Its files are kept after the test. */
const busyBytes = 8_388_608;
/** The most bytes to copy in one turn, so that processes do not wait long for the kernel. */
const turnBytes = 16_777_216;

/**
 * Saves the machines of a lab while they run: files, links and background programs. A restored lab is like one after a
 * power cut: all machines are from the same moment.
 */
export class LabKeeper {
  readonly #kernel: KernelServices;
  readonly #store: LabStore;
  readonly #options: KeeperOptions;
  readonly #ids = new WeakMap<FileNode, number>();
  #savedFiles = new Set<number>();
  #lastId = 0;
  #unsavedBytes = 0;
  #saving: Promise<void> | undefined;
  #tooLarge = '';
  #hasFailed = false;

  constructor(kernel: KernelServices, store: LabStore, options: KeeperOptions) {
    this.#kernel = kernel;
    this.#store = store;
    this.#options = options;
  }

  /** Restores the saved lab, if there is one. Then starts to save changes. */
  async start(): Promise<LabIndex | undefined> {
    const saved = await this.#store.read(this.#options.labId).catch(() => undefined);
    if (saved !== undefined) {
      // Only a lab that comes back needs this code.
      const { restoreLab } = await import('./lab-restore.ts');
      restoreLab(this.#kernel, saved, (node, id) => {
        this.#ids.set(node, id);
        node.body.changedFrom = Number.POSITIVE_INFINITY;
        this.#savedFiles.add(id);
        this.#lastId = Math.max(this.#lastId, id);
      });
    }
    this.#schedule();
    return saved?.index;
  }

  /** Saves the changes so far. Resolves when they are durable or saving has failed. */
  async saveNow(): Promise<void> {
    await this.#saving;
    await this.#save();
  }

  #schedule(): void {
    this.#kernel.host.after(saveEveryMs, () => {
      if (this.#hasFailed) return;
      const unsaved = this.#countUnsaved();
      const isBusy = busyBytes < unsaved - this.#unsavedBytes;
      this.#unsavedBytes = unsaved;
      const saved = isBusy || this.#saving !== undefined ? undefined : this.#save();
      void Promise.resolve(saved).then(() => this.#schedule());
    });
  }

  #countUnsaved(): number {
    let bytes = 0;
    for (const { node } of this.#keptNodes()) {
      if (node.kind === 'file') bytes += Math.max(0, node.body.sizeBytes - node.body.changedFrom);
    }
    return bytes;
  }

  #save(): Promise<void> {
    const saving = this.#write()
      .catch((error: unknown) => {
        this.#hasFailed = true;
        this.#options.onFailure(error instanceof Error ? error.message : String(error));
      })
      .finally(() => {
        this.#saving = undefined;
      });
    this.#saving = saving;
    return saving;
  }

  async #write(): Promise<void> {
    let unsavedBytes = Number.POSITIVE_INFINITY;
    for (;;) {
      const { pages, isComplete } = this.#takePages();
      const index = isComplete ? this.#index() : undefined;
      const files = index === undefined ? this.#savedFiles : idsIn(index);
      const removedFiles = [...this.#savedFiles].filter((id) => !files.has(id));
      const change = { pages, removedFiles, ...(index === undefined ? {} : { index }) };
      await this.#store.write(this.#options.labId, change);
      this.#savedFiles = files;
      if (isComplete) break;
      const leftBytes = this.#countUnsaved();
      // Processes write faster than the store. Continue when they pause.
      if (unsavedBytes <= leftBytes) return;
      unsavedBytes = leftBytes;
    }
    this.#unsavedBytes = 0;
  }

  /** Copies changed pages, up to the limit for one turn. */
  #takePages(): { readonly pages: readonly SavedPage[]; readonly isComplete: boolean } {
    this.#kernel.writes.takeAll();
    const pages: SavedPage[] = [];
    let room = turnBytes;
    for (const { node } of this.#keptNodes()) {
      if (node.kind === 'directory') continue;
      const { body } = node;
      const file = this.#idOf(node);
      while (body.changedFrom < body.sizeBytes) {
        if (room <= 0) return { pages, isComplete: false };
        const page = Math.floor(body.changedFrom / savedPageBytes);
        const bytes = body.read(page * savedPageBytes, savedPageBytes);
        pages.push({ file, page, bytes });
        body.changedFrom = (page + 1) * savedPageBytes;
        room -= bytes.length;
      }
      body.changedFrom = Number.POSITIVE_INFINITY;
    }
    return { pages, isComplete: true };
  }

  #index(): LabIndex {
    const { machines, host, switchboard } = this.#kernel;
    const kept = new Set([...this.#keptNodes()].map(({ node }) => node));
    return {
      savedAtMs: host.nowMs(),
      machines: Object.fromEntries(
        [...machines.values()].map((machine) => [machine.name, this.#machine(machine, kept)]),
      ),
      faults: switchboard.faults(),
      tooLarge: this.#tooLarge === '' ? [] : this.#tooLarge.split(' '),
    };
  }

  #machine(machine: Machine, kept: ReadonlySet<Node>): SavedMachine {
    const { daemons, processes } = this.#kernel;
    const nodes = [...machine.files.walk('/')]
      .filter(([, node]) => kept.has(node))
      .map(([path, node]): SavedNode => {
        const { mode, modifiedAtMs } = node;
        if (node.kind === 'directory') return { path, mode, modifiedAtMs };
        const file = { id: this.#idOf(node), sizeBytes: node.body.sizeBytes };
        return { path, mode, modifiedAtMs, file };
      });
    const servers = daemons.of(machine.name).map(({ pid, request }) => ({
      ...request,
      pid,
      hasEnded: processes.get(pid)?.isGone ?? true,
    }));
    const jobs = processes.jobsOn(machine.name).map(({ pid, command, env, cwd, descriptors }) => {
      // Terminals and pipes end with the page.
      return { pid, command, env, cwd, outputPath: descriptors.get(1)?.file.path ?? nullPath };
    });
    return { nodes, removed: machine.files.removedSinceFresh(), daemons: servers, jobs };
  }

  /** Returns the files and folders that differ from a fresh machine, except partitions that are too large. */
  #keptNodes(): readonly { readonly path: string; readonly node: Node }[] {
    const changed = [...this.#kernel.machines.values()].flatMap(({ files }) =>
      [...files.walk('/')]
        .filter(([, node]) => node.isChanged)
        .map(([path, node]) => ({ path, node })),
    );
    const left = leaveOut(changed, this.#options.limitBytes);
    const names = [
      ...new Set([...left].map((folder) => folder.slice(folder.lastIndexOf('/') + 1))),
    ];
    const described = names.sort().join(' ');
    if (described !== this.#tooLarge) {
      this.#tooLarge = described;
      if (0 < names.length) this.#options.onTooLarge(names);
    }
    if (left.size === 0) return changed;
    return changed.filter(({ path }) => !left.has(path) && !left.has(folderOf(path)));
  }

  #idOf(node: FileNode): number {
    const known = this.#ids.get(node);
    if (known !== undefined) return known;
    this.#lastId += 1;
    this.#ids.set(node, this.#lastId);
    return this.#lastId;
  }
}

/**
 * Matches the folder of a partition. Kafka's internal topics are not included, because a cluster does not work without
 * them.
 */
const partitionFolder = /\/(?!__)[^/]+-\d+$/;

/** Returns the folders of the largest partitions, so that the other files fit into the limit. */
function leaveOut(
  changed: readonly { readonly path: string; readonly node: Node }[],
  limitBytes: number,
): ReadonlySet<string> {
  const sizes = new Map<string, number>();
  let total = 0;
  for (const { path, node } of changed) {
    if (node.kind === 'directory') continue;
    total += node.body.sizeBytes;
    const folder = folderOf(path);
    if (!partitionFolder.test(folder)) continue;
    sizes.set(folder, (sizes.get(folder) ?? 0) + node.body.sizeBytes);
  }
  const left = new Set<string>();
  for (const [folder, sizeBytes] of [...sizes].sort(([, a], [, b]) => b - a)) {
    if (total <= limitBytes) break;
    left.add(folder);
    total -= sizeBytes;
  }
  return left;
}

function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

function idsIn({ machines }: LabIndex): Set<number> {
  const nodes = Object.values(machines).flatMap((machine) => machine.nodes);
  return new Set(nodes.flatMap(({ file }) => file?.id ?? []));
}
