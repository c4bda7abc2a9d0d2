import { fileError } from '../../../base/error-text.ts';
import { emptySource, nullSink } from '../pipe.ts';
import type { ShellHost } from '../shell-host.ts';
import { openSocket } from '../socket-stream.ts';
import { type FileTable, OpenFile, openRegularFile } from './open-file.ts';

interface Place {
  readonly host: ShellHost;
  readonly files: FileTable;
}

const zeros = new Uint8Array(65_536);

/** Opens `/dev/null` and its like, and `/dev/tcp/host/port` as bash has it. Returns undefined for other paths. */
async function openDevice(path: string, { host, files }: Place): Promise<OpenFile | undefined> {
  const [, kind, name = ''] = /^\/dev\/(fd|tcp|std)\/?(.+)$/.exec(path) ?? [];
  if (kind === 'fd' || kind === 'std') {
    const standard = ['in', 'out', 'err'].indexOf(name);
    const file = files.get(kind === 'fd' ? Number(name) : standard);
    if (file === undefined) throw fileError('ENOENT', path);
    return file.retain();
  }
  if (kind === 'tcp') {
    const [machine = '', port] = name.split('/');
    const address = { host: machine, port: Number(port) };
    const socket = await openSocket(host.network, address, { timeoutMs: 20_000 });
    return new OpenFile({ source: socket, sink: socket, close: () => socket.dispose() });
  }
  const endless = (next: () => Uint8Array) =>
    new OpenFile({
      source: { isTerminal: false, read: () => Promise.resolve(next()) },
      sink: nullSink,
    });
  if (path === '/dev/null') return new OpenFile({ source: emptySource, sink: nullSink });
  if (path === '/dev/zero') return endless(() => zeros);
  if (/^\/dev\/u?random$/.test(path)) return endless(() => host.random.bytes(4096));
  const { terminal } = host;
  if (path !== '/dev/tty' || terminal === undefined) return undefined;
  return new OpenFile({ source: terminal.input, sink: terminal.output });
}

/** Rejects with FileError or NetworkError. */
export async function openForReading(path: string, place: Place): Promise<OpenFile> {
  const device = await openDevice(path, place);
  return device ?? openRegularFile(await place.host.files.open(path), 0);
}

/** Opens a file: emptied, at its end, or as it is. Rejects with FileError or NetworkError. */
export async function openForWriting(
  path: string,
  mode: 'truncate' | 'append' | 'update',
  place: Place,
): Promise<OpenFile> {
  const device = await openDevice(path, place);
  if (device !== undefined) return device;
  const { files, openOutput } = place.host;
  const stat = await files.stat(path);
  if (stat?.kind === 'directory') throw fileError('EISDIR', path);
  if (openOutput !== undefined && mode !== 'update') {
    const sink = await openOutput.call(place.host, path, mode);
    return new OpenFile({ sink, close: () => sink.close() });
  }
  if (mode === 'truncate' || stat === undefined) return openRegularFile(files.create(path), 0);
  const file = await files.open(path);
  return openRegularFile(file, mode === 'append' ? file.sizeBytes : 0);
}
