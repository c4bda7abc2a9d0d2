import type { FileSystem } from '../../../base/file-system.ts';
import { MemoryFileSystem } from '../../../base/host/virtual/memory-file-system.ts';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { VirtualClock } from '../../../base/host/virtual/virtual-clock.ts';
import { VirtualNetwork } from '../../../base/host/virtual/virtual-network.ts';
import { VirtualScheduler } from '../../../base/host/virtual/virtual-scheduler.ts';
import type { Processes, Program, ProgramContext, Signal } from '../../../base/program.ts';
import type { TestCluster } from '../../testing/cluster.ts';

export interface ToolResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface ToolRunOptions {
  readonly stdin?: string;
  readonly files?: FileSystem;
  /** The processes on the machine. There are none by default. */
  readonly processes?: Partial<Processes>;
  /** The machine's name in the network. The default is `client`. */
  readonly host?: string;
  readonly seed?: number;
}

/** Runs a tool on a virtual machine. With a cluster, uses the cluster's network and time. */
export class ToolMachine {
  readonly clock: VirtualClock;
  readonly scheduler: VirtualScheduler;
  readonly network: VirtualNetwork;
  readonly files: MemoryFileSystem;

  constructor(cluster?: TestCluster) {
    this.clock = cluster?.clock ?? new VirtualClock();
    this.scheduler =
      cluster?.scheduler ?? new VirtualScheduler(this.clock, { settle: nextImmediate });
    this.network = cluster?.network ?? new VirtualNetwork(this.scheduler);
    this.files = cluster?.files ?? new MemoryFileSystem({ clock: this.clock });
  }

  /**
   * Runs the tool until it ends. Time advances to the next timer whenever nothing else can happen.
   */
  async run(
    program: Program,
    args: readonly string[],
    options: ToolRunOptions = {},
  ): Promise<ToolResult> {
    const output = { stdout: '', stderr: '' };
    const ctx = this.context(args, options, output);
    const exitCode = await this.scheduler.runUntil(program.run(ctx), 600_000);
    return { ...output, exitCode };
  }

  /** Returns the context of a program that the test runs itself, such as a server. */
  context(
    args: readonly string[],
    options: ToolRunOptions,
    output = { stdout: '', stderr: '' },
  ): ProgramContext {
    const sink = (name: 'stdout' | 'stderr') => ({
      isTerminal: false,
      write(data: string | Uint8Array) {
        output[name] += typeof data === 'string' ? data : new TextDecoder().decode(data);
        return Promise.resolve();
      },
    });
    const chunks = options.stdin === undefined ? [] : [new TextEncoder().encode(options.stdin)];
    return {
      args,
      env: { KAFKA_HOME: '/opt/kafka' },
      cwd: '/',
      pid: 100,
      hostname: options.host ?? 'client',
      stdin: { isTerminal: false, read: () => Promise.resolve(chunks.shift() ?? null) },
      stdout: sink('stdout'),
      stderr: sink('stderr'),
      files: options.files ?? this.files,
      network: this.network.host(options.host ?? 'client'),
      clock: this.clock,
      scheduler: this.scheduler,
      random: new SeededRandom(options.seed ?? 11),
      processes: {
        list: () => Promise.resolve([]),
        kill: () => Promise.resolve(),
        spawnDetached: () => Promise.reject(new TypeError('no processes here')),
        ...options.processes,
      },
      onSignal: (_: Signal) => ({ dispose() {} }),
    };
  }
}

/** Resolves when all promises have settled that do not wait for an outside event. */
function nextImmediate(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
