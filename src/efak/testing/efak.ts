import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readFile } from '../../base/file-system.ts';
import { MemoryFileSystem } from '../../base/host/virtual/memory-file-system.ts';
import type { Logger } from '../../base/logger.ts';
import type { TestCluster } from '../../kafka/testing/cluster.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { loadSql } from '../api/sql-routes.ts';
import { type EfakConfig, readEfakConfig } from '../config/efak-config.ts';
import { compileSchema } from '../nodejs/compile-schema.ts';
import { type StartedEfak, startEfak } from '../programs/efak.ts';
import { keHomeAt } from '../programs/ke-home.ts';

const sqlite = join(projectRoot, 'node_modules', 'sql.js', 'dist', 'sql-wasm-browser.wasm');

/**
 * A limit in virtual time. It is long, because the host compiles SQLite in real time while virtual
 * time runs ahead.
 */
const startMsMax = 86_400_000;

export interface TestEfakOptions {
  readonly logger?: Logger;
  readonly isLab?: boolean;
  readonly files?: MemoryFileSystem;
  readonly properties?: Readonly<Record<string, string>>;
}

/** EFAK on its own machine beside a test cluster. Tests call its HTTP handler directly. */
export class TestEfak {
  readonly files: MemoryFileSystem;
  readonly #cluster: TestCluster;
  readonly #efak: StartedEfak;
  #cookie = '';

  private constructor(cluster: TestCluster, files: MemoryFileSystem, efak: StartedEfak) {
    this.#cluster = cluster;
    this.files = files;
    this.#efak = efak;
  }

  static async start(cluster: TestCluster, options: TestEfakOptions = {}): Promise<TestEfak> {
    // During a request, virtual time would run ahead while the module loads.
    await loadSql();
    const files = options.files ?? (await installedFiles(cluster));
    const plan = {
      host: { isLab: options.isLab ?? true, passwordIterations: 1_000, compileSchema },
      home: keHomeAt('/ke'),
      config: configOf(cluster, options.properties),
      logger: options.logger ?? { log() {} },
      onStep() {},
    };
    const starting = startEfak({ ...cluster.client('efak'), files }, plan);
    const efak = await cluster.run(starting, startMsMax);
    return new TestEfak(cluster, files, efak);
  }

  /**
   * Sends a request like a browser on EFAK's page, with the cookie of the last login and the page's
   * origin.
   */
  async fetch(
    method: string,
    path: string,
    body?: object,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Response> {
    const request = new Request(`http://efak:8048${path}`, {
      method,
      headers: {
        cookie: this.#cookie,
        ...(method === 'GET' ? {} : { origin: 'http://efak:8048' }),
        ...(body && { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body && { body: JSON.stringify(body) }),
    });
    const peer = { host: 'browser', port: 50_000 };
    // A login hashes a stored password in real time, too.
    const limitMs = path === '/api/session' ? startMsMax : undefined;
    const response = await this.#cluster.run(
      Promise.resolve(this.#efak.handler(request, peer)),
      limitMs,
    );
    const [cookie = this.#cookie] = response.headers.get('set-cookie')?.split(';') ?? [];
    this.#cookie = cookie;
    return response;
  }

  async json<T>(method: string, path: string, body?: object): Promise<T> {
    return (await (await this.fetch(method, path, body)).json()) as T;
  }

  async logIn(username = 'admin', password = '123456'): Promise<Response> {
    return await this.fetch('POST', '/api/session', { username, password });
  }

  /** Starts another EFAK from what a kill would leave on disk now. The browser keeps its cookie. */
  async startFromDisk(): Promise<TestEfak> {
    const files = await installedFiles(this.#cluster);
    await files.makeDirectory('/ke/db');
    files.create('/ke/db/ke.db').write(0, [await readFile(this.files, '/ke/db/ke.db')]);
    const next = await TestEfak.start(this.#cluster, { files });
    next.#cookie = this.#cookie;
    return next;
  }

  awaitsFirstLogin(): Promise<boolean> {
    return this.#cluster.run(this.#efak.awaitsFirstLogin(), startMsMax);
  }

  stop(): Promise<void> {
    return this.#cluster.run(this.#efak.stop());
  }
}

/** Returns the files of an installation at `/ke` that has no database yet. */
export async function installedFiles(cluster: TestCluster): Promise<MemoryFileSystem> {
  const files = new MemoryFileSystem({ clock: cluster.clock });
  const write = (path: string, content: Uint8Array) => files.create(path).write(0, [content]);
  await files.makeDirectory('/ke/web');
  await files.makeDirectory('/ke/libs');
  write('/ke/web/app.js', new TextEncoder().encode('// page'));
  write('/ke/web/style.css', new TextEncoder().encode('/* page */'));
  write('/ke/libs/sqlite.wasm', new Uint8Array(readFileSync(sqlite)));
  return files;
}

function configOf(
  cluster: TestCluster,
  properties: Readonly<Record<string, string>> = {},
): EfakConfig {
  const { config, notes } = readEfakConfig({
    'efak.kafka.cluster.alias': 'cluster1',
    'cluster1.efak.bootstrap.servers': cluster.bootstrap,
    ...properties,
  });
  if (config === undefined) throw new TypeError(notes.map(({ text }) => text).join('\n'));
  return config;
}
