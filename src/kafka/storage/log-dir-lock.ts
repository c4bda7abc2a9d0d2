import type { Disposable } from '../../base/disposable.ts';
import { type FileSystem, readTextFile } from '../../base/file-system.ts';
import type { Processes } from '../../base/program.ts';

/** The process that a node runs in, and the list of processes on the same machine. */
export interface OwnProcess {
  readonly pid: number;
  readonly processes: Pick<Processes, 'list'>;
}

/** Thrown when another process uses the log directory. The message is Kafka's. */
export class LogDirLockedError extends Error {
  override readonly name = 'LogDirLockedError';
  readonly javaName = 'org.apache.kafka.common.KafkaException';

  constructor(logDir: string) {
    super(
      `Failed to acquire lock on file .lock in ${logDir}. A Kafka instance in another process or thread is using this directory.`,
    );
  }
}

const lockName = '.lock';

/**
 * Prevents two nodes from using the same log directory. The `.lock` file names the process that uses the directory. If
 * that process no longer runs, the lock is free. On hosts with locks of their own, such a lock also keeps out nodes of
 * the same process and of other containers, whose process ids mean nothing here.
 */
export class LogDirLock {
  readonly #files: FileSystem;
  readonly #path: string;
  readonly #hostLock: Disposable | undefined;

  private constructor(files: FileSystem, path: string, hostLock: Disposable | undefined) {
    this.#files = files;
    this.#path = path;
    this.#hostLock = hostLock;
  }

  /**
   * Takes the lock. Rejects with LogDirLockedError if another node has it, and with FileError. A lock with another
   * `name` is independent of the directory's.
   */
  static async acquire(
    files: FileSystem,
    logDir: string,
    own: OwnProcess,
    name = lockName,
  ): Promise<LogDirLock> {
    const path = `${logDir}/${name}`;
    const owner = (await files.stat(path)) === undefined ? '' : await readTextFile(files, path);
    const running = await own.processes.list();
    const nameOf = ({ pid, command }: { pid: number; command: readonly string[] }) =>
      `${pid} ${command.join(' ')}`;
    if (running.some((other) => other.pid !== own.pid && nameOf(other) === owner)) {
      throw new LogDirLockedError(logDir);
    }
    const ownInfo = running.find(({ pid }) => pid === own.pid) ?? { pid: own.pid, command: [] };
    const hostLock = await files.lock?.(`${path}.socket`);
    if (files.lock !== undefined && hostLock === undefined) throw new LogDirLockedError(logDir);
    const lock = new LogDirLock(files, path, hostLock);
    await lock.#write(nameOf(ownInfo));
    return lock;
  }

  /** Rejects with FileError. */
  async release(): Promise<void> {
    await this.#write('').finally(() => this.#hostLock?.dispose());
  }

  async #write(owner: string): Promise<void> {
    const file = this.#files.create(this.#path);
    try {
      file.write(0, [new TextEncoder().encode(owner)]);
    } finally {
      await file.close();
    }
  }
}
