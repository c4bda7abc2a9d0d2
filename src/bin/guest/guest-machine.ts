import { spawn } from 'node:child_process';
import {
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { readTextFile } from '../../base/file-system.ts';
import {
  type DetachedCommand,
  ProcessError,
  type Processes,
  type ProcessInfo,
  type Signal,
} from '../../base/program.ts';
import { NodeFileSystem } from '../../host/nodejs/node-file-system.ts';
import { streamsPackage } from '../../runtime/web-container/streams-package.ts';
import { RootedFileSystem } from './rooted-file-system.ts';

/** How to start a program with the host's Node. */
export interface GuestCommand {
  readonly file: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The name of a program that comes with the lab. Undefined for a learner's own script. */
  readonly program: string | undefined;
}

/**
 * A lab machine inside a container that runs Node. Its files are in a folder. Its programs are this bundle or scripts.
 * Its processes register in a list in that folder.
 */
export class GuestMachine {
  readonly root: string;
  readonly name: string;
  readonly files: RootedFileSystem;
  readonly processes: Processes;
  readonly #bundle: string;

  constructor(root: string, name: string, bundle: string) {
    this.root = root;
    this.name = name;
    this.#bundle = bundle;
    this.files = new RootedFileSystem(new NodeFileSystem(), root);
    this.processes = {
      list: () => Promise.resolve(this.#list()),
      kill: (pid, signal) => this.#kill(pid, signal),
      spawnDetached: (command) => this.#spawnDetached(command),
    };
  }

  /** Finds out how to start a program. Rejects with FileError (ENOENT, EISDIR). */
  async commandFor(request: {
    readonly path: string;
    readonly argv: readonly string[];
    readonly cwd: string;
    readonly env: Readonly<Record<string, string | undefined>>;
  }): Promise<GuestCommand> {
    const { path, argv, cwd, env } = request;
    const given = argv.slice(1);
    const common = {
      file: process.execPath,
      cwd: this.files.hostPath(cwd),
      env: { ...env, LAB_ROOT: this.root, LAB_HOST: this.name, LAB_CWD: cwd },
    };
    const program = programs.get(path) ?? (await this.#programIn(path));
    if (program === 'node')
      return { ...common, program: undefined, args: this.#scriptArguments(given) };
    if (program !== undefined)
      return { ...common, program, args: [this.#bundle, program, ...given] };
    return { ...common, program: undefined, args: [this.files.hostPath(path), ...given] };
  }

  /** Adds this process to the machine's process list until it ends. */
  register(command: readonly string[]): void {
    const { pid, ppid: parentPid } = process;
    this.#addToList({ pid, parentPid, command, startedAtMs: Date.now() });
    process.on('exit', () => this.unregister(pid));
    const token = process.env['LAB_TOKEN'];
    if (token !== undefined) writeFileSync(`${this.#listFolder()}/${token}.pid`, String(pid));
  }

  /** Adds a learner's script to the process list. The lab's own programs add themselves. */
  registerChild(pid: number, command: readonly string[]): void {
    this.#addToList({ pid, parentPid: process.pid, command, startedAtMs: Date.now() });
  }

  unregister(pid: number): void {
    rmSync(`${this.#listFolder()}/${pid}.json`, { force: true });
  }

  #addToList(info: ProcessInfo): void {
    const path = `${this.#listFolder()}/${info.pid}.json`;
    mkdirSync(this.#listFolder(), { recursive: true });
    // The page may read the list at any time, and must not see an empty file.
    writeFileSync(`${path}.new`, JSON.stringify(info));
    renameSync(`${path}.new`, path);
  }

  /** Returns the NAME from a script whose last line is `require('./run.cjs')('NAME')`. */
  async #programIn(path: string): Promise<string | undefined> {
    const text = await readTextFile(this.files, path);
    return /\brequire\((['"])[^'"]*\brun\.cjs\1\)\((['"])([^'"]+)\2\);?\s*$/.exec(text)?.[3];
  }

  /** Converts a script's absolute path on the machine to its path on the host. Adds a loader for TypeScript. */
  #scriptArguments(given: readonly string[]): readonly string[] {
    const at = given.findIndex((argument) => !argument.startsWith('-'));
    const script = given[at];
    if (script === undefined) return given;
    const args = script.startsWith('/') ? given.with(at, this.files.hostPath(script)) : given;
    const loader = this.files.hostPath(`${streamsPackage}/typescript.mjs`);
    return script.endsWith('.ts') ? ['--import', loader, ...args] : args;
  }

  #listFolder(): string {
    return `${this.root}/.lab/processes`;
  }

  #list(): readonly ProcessInfo[] {
    const infos: ProcessInfo[] = [];
    for (const name of readdirSync(this.#listFolder())) {
      const info = name.endsWith('.json') ? this.#read(name) : undefined;
      if (info !== undefined && isAlive(info.pid)) infos.push(info);
    }
    return infos.sort((a, b) => a.pid - b.pid);
  }

  #read(name: string): ProcessInfo | undefined {
    try {
      return JSON.parse(readFileSync(`${this.#listFolder()}/${name}`, 'utf8')) as ProcessInfo;
    } catch {
      return undefined;
    }
  }

  async #kill(pid: number, signal: Signal): Promise<void> {
    try {
      process.kill(pid, signal);
      await Promise.resolve();
    } catch (cause) {
      throw noProcess(pid, cause);
    }
  }

  async #spawnDetached(request: DetachedCommand): Promise<ProcessInfo> {
    const [path = ''] = request.command;
    const argv = request.command;
    const { file, args, cwd, env } = await this.commandFor({ ...request, path, argv });
    const output = openSync(this.files.hostPath(request.outputPath), 'a');
    const options = {
      cwd,
      env,
      detached: true,
      stdio: ['ignore', output, output] as ['ignore', number, number],
    };
    const child = spawn(file, args, options);
    closeSync(output);
    child.unref();
    if (child.pid === undefined) throw new ProcessError(`${path}: cannot be started`);
    return { pid: child.pid, parentPid: process.pid, command: argv, startedAtMs: Date.now() };
  }
}

/** Built-in programs, which have no file. */
export const programs: ReadonlyMap<string, string> = new Map([
  ['/bin/bash', 'bash'],
  ['/bin/sh', 'bash'],
  ['/usr/bin/bash', 'bash'],
  ['/usr/bin/jps', 'jps'],
  ['/usr/bin/node', 'node'],
]);

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

function noProcess(pid: number, cause: unknown): ProcessError {
  return new ProcessError(`(${pid}) - No such process`, { cause });
}
