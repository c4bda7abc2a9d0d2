import { FileError, type FileSystem, readTextFile } from '../../base/file-system.ts';
import { exchange } from '../../base/http/http-client.ts';
import { HttpError } from '../../base/http/http-message.ts';
import { NetworkError, type SocketAddress } from '../../base/network.ts';
import { resolvePath } from '../../base/paths.ts';
import type { ProcessInfo } from '../../base/program.ts';
import { parseProperties } from '../../base/properties.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { javaProcesses } from '../../kafka/tools/java-processes.ts';
import type {
  HttpRequest,
  HttpResponse,
  LinkFault,
  Machine,
  Property,
} from '../model/checks/machine.ts';
import { fail, ReadError } from '../model/checks/verdict.ts';

/** Port: one machine, seen from outside. */
export interface WatchedMachine {
  readonly files: FileSystem;
  readonly env: Readonly<Record<string, string | undefined>>;
  processes(): Promise<readonly ProcessInfo[]>;
  faults(): Promise<readonly LinkFault[]>;
}

const httpTimeoutMs = 5000;
/** Few checks need the schemas of the metadata log. */
const logFiles = () => import('./log-files.ts');

export function machineView(ports: ClientPorts, host: string, machine: WatchedMachine): Machine {
  const { files, env } = machine;
  const expand = (path: string) =>
    resolvePath(
      env['HOME'] ?? '/',
      path.replace(/^~/, '.').replace(/^\$(\w+)/, (_, name) => env[name] ?? ''),
    );
  const open = <T>(path: string, use: (files: FileSystem, path: string) => Promise<T>) =>
    use(files, expand(path)).catch((error) => {
      if (!(error instanceof FileError)) throw error;
      throw new ReadError(fail('foundMissing', { 1: `${host}:${expand(path)}` }));
    });
  const read = (path: string) => open(path, readTextFile);
  const stat = (path: string) => files.stat(expand(path));
  return {
    read,
    stat,
    lines: async (path) => (await read(path)).split(/\r?\n/).filter((line) => line.trim() !== ''),
    async list(path) {
      if ((await stat(path))?.kind !== 'directory') return [];
      return (await files.list(expand(path))).map(({ name }) => name);
    },
    properties: async (path) => withLines(await read(path)),
    batches: (path, range) =>
      open(path, async (_, full) => (await logFiles()).readBatches(files, full, range)),
    metadata: async (path) => open(path, (await logFiles()).readMetadata),
    metadataDump: async (path) => open(path, (await logFiles()).dumpMetadata),
    nowMs: async () => ports.clock.nowMs(),
    processes: async () =>
      (await machine.processes()).map((process) => ({
        ...process,
        javaName: javaProcesses([process])[0]?.shortName,
      })),
    async isListening(port) {
      const connection = await ports.network.connect({ host, port }).catch(noResponse);
      connection?.dispose();
      return connection !== undefined;
    },
    http: (port, path, request) => send(ports, { host, port }, path, request).catch(noResponse),
    faults: () => machine.faults(),
  };
}

function withLines(text: string): Readonly<Record<string, Property>> {
  const names = text.split('\n').map((line) => Object.keys(parseProperties(line))[0]);
  return Object.fromEntries(
    Object.entries(parseProperties(text)).map(([name, value]) => [
      name,
      { value: value.trim(), line: names.lastIndexOf(name) + 1 },
    ]),
  );
}

async function send(
  { network, scheduler }: ClientPorts,
  address: SocketAddress,
  target: string,
  { method = 'GET', headers, body }: HttpRequest = {},
): Promise<HttpResponse> {
  const connection = await network.connect(address);
  const timer = scheduler.after(httpTimeoutMs, () => connection.dispose());
  try {
    const response = await exchange(connection, {
      method,
      target,
      headers: Object.entries({ host: `${address.host}:${address.port}`, ...headers }),
      body: body === undefined ? undefined : new TextEncoder().encode(body),
    });
    const decoder = new TextDecoder();
    let text = '';
    for await (const chunk of response.body) text += decoder.decode(chunk, { stream: true });
    const named = response.headers.map(([name, value]) => [name.toLowerCase(), value]);
    return { status: response.status, headers: Object.fromEntries(named), body: text };
  } finally {
    timer.dispose();
  }
}

function noResponse(error: unknown): undefined {
  if (error instanceof NetworkError || error instanceof HttpError) return undefined;
  throw error;
}
