import type { SocketAddress } from '../../../base/network.ts';
import { baseName } from '../../../base/paths.ts';
import type { CommandContext } from '../command.ts';
import type { SocketInfo } from '../shell-host.ts';
import { print } from './support/files.ts';
import { type Options, ToolError, tool } from './support/tool.ts';

interface Socket extends SocketInfo {
  /** The name of its process. */
  readonly program: string;
}

/** Returns the machine's sockets, the listening ones first. The lab has only TCP over IPv4. */
async function listSockets({ host }: CommandContext): Promise<Socket[]> {
  if (host.sockets === undefined) throw new ToolError('this machine cannot list its sockets');
  const [sockets, processes] = await Promise.all([host.sockets(), host.processes.list()]);
  const names = new Map(processes.map(({ pid, command }) => [pid, baseName(command[0] ?? '')]));
  return sockets.map((socket) => ({ ...socket, program: names.get(socket.pid) ?? '-' }));
}

/** Returns the sockets that `-t`, `-u`, `-a` and `-l` select. */
async function chosenSockets(ctx: CommandContext, options: Options): Promise<Socket[]> {
  if (options.has('u') && !options.has('t')) return [];
  return (await listSockets(ctx)).filter(
    ({ peer }) => options.has('a') || options.has('l') === (peer === undefined),
  );
}

type ShowAddress = (address: SocketAddress) => string;

const numeric: ShowAddress = ({ host, port }) => `${host}:${port}`;

/** Returns a function that shows addresses with the names of their machines. */
async function withNames({ host }: CommandContext): Promise<ShowAddress> {
  const names = new Map([['127.0.0.1', 'localhost']]);
  for (const name of host.machines.names) names.set((await host.resolveHost?.(name)) ?? '', name);
  return ({ host: address, port }) => `${names.get(address) ?? address}:${port}`;
}

/** Simplified: the lab does not count queued bytes, hence the zeros. */
export const netstat = tool(
  `[OPTION]...
Show the connections of this machine, or with -l the ports that its programs listen on.
  -t, --tcp  -u, --udp  -l, --listening  -a, --all  -n, --numeric  -p, --programs
Accepted without effect:  -4  -o, --timers  -W, --wide`,
  async (ctx, options) => {
    const show = options.has('n') ? numeric : await withNames(ctx);
    const line = (head: string, [local = '', peer = '', state = '', program = '']: string[]) =>
      `${head} ${local.padEnd(23)} ${peer.padEnd(23)} ${state.padEnd(11)}${options.has('p') ? ` ${program.padEnd(20)}` : ''}\n`;
    const rows = (await chosenSockets(ctx, options)).map(({ local, peer, pid, program }) =>
      line('tcp        0      0', [
        show(local),
        ...(peer === undefined ? ['0.0.0.0:*', 'LISTEN'] : [show(peer), 'ESTABLISHED']),
        `${pid}/${program}`.slice(0, 19),
      ]),
    );
    const servers = options.has('l') ? 'only servers' : 'w/o servers';
    const title = `Active Internet connections (${options.has('a') ? 'servers and established' : servers})\n`;
    const columns = ['Local Address', 'Foreign Address', 'State', 'PID/Program name'];
    return print(ctx, title + line('Proto Recv-Q Send-Q', columns) + rows.join(''));
  },
);

/** Simplified: the lab does not count queued bytes, and its sockets have no descriptors. */
export const ss = tool(
  `[OPTION]... [FILTER]
Show the connections of this machine, or with -l the ports that its programs listen on.
FILTER is sport = :PORT for a local port, or dport = :PORT for a peer's.
  -t, --tcp  -u, --udp  -l, --listening  -a, --all  -p, --processes  -H, --no-header
Accepted without effect:  -n, --numeric  -4, --ipv4`,
  async (ctx, options) => {
    const sockets = (await chosenSockets(ctx, options)).filter(portFilter(options.operands));
    const rows = sockets.map(({ local, peer, pid, program }) => [
      'tcp',
      ...[peer === undefined ? 'LISTEN' : 'ESTAB', '0', '0'],
      ...[numeric(local), peer === undefined ? '0.0.0.0:*' : numeric(peer)],
      options.has('p') ? `users:(("${program}",pid=${pid},fd=-))` : '',
    ]);
    const header = 'Netid,State,Recv-Q,Send-Q,Local Address:Port,Peer Address:Port,Process';
    const table = options.has('H') ? rows : [header.split(','), ...rows];
    const isOneProtocol = options.has('t') !== options.has('u');
    return print(ctx, inTable(table.map((cells) => cells.slice(Number(isOneProtocol)))));
  },
);

function portFilter(words: readonly string[]): (socket: Socket) => boolean {
  if (words.length === 0) return () => true;
  const text = words.join(' ');
  const [, side, port] = /^[( ]*([sd])port +(?:(?:==?|eq) +)?:?(\d+)[ )]*$/.exec(text) ?? [];
  if (port === undefined)
    throw new ToolError(`${text}: the only filters are sport = :PORT and dport = :PORT`);
  return ({ local, peer }) => (side === 's' ? local : peer)?.port === Number(port);
}

/** Simplified: the lab's sockets have no descriptors or device numbers, hence the dashes. */
export const lsof = tool(
  `-i [ADDRESS] [OPTION]...
Show the processes that have sockets open. ADDRESS is [TCP][:PORT], and PORT may be a list or a range.
STATE is TCP:LISTEN or TCP:ESTABLISHED. With -t, show only the pids.
  -i[ADDRESS]  -s STATE  -t  -n
Accepted without effect:  -P  -w`,
  async (ctx, options) => {
    if (!options.has('i')) throw new ToolError('only sockets can be listed: use -i or -i :PORT');
    const addresses = [...options.values('i'), ...options.operands].filter((text) => text !== '');
    const [tests, isInState] = [addresses.map(addressTest), stateTest(options.value('s'))];
    const sockets = (await listSockets(ctx))
      .filter((socket) => tests.length === 0 || tests.some((test) => test(socket)))
      .filter(isInState)
      .sort((left, right) => left.pid - right.pid);
    if (sockets.length === 0) return 1;
    if (options.has('t'))
      return print(ctx, [...new Set(sockets.map(({ pid }) => `${pid}\n`))].join(''));
    const show = options.has('n') ? numeric : await withNames(ctx);
    const rows = sockets.map(({ local, peer, pid, program }) => [
      ...[program.slice(0, 9), String(pid), ctx.host.user, '-', 'IPv4', '-', '0t0', 'TCP'],
      peer === undefined
        ? `${show(local).replace('0.0.0.0', '*')} (LISTEN)`
        : `${show(local)}->${show(peer)} (ESTABLISHED)`,
    ]);
    const header = 'COMMAND PID USER FD TYPE DEVICE SIZE/OFF NODE NAME'.split(' ');
    return print(ctx, inTable([header, ...rows]));
  },
);

function addressTest(text: string): (socket: Socket) => boolean {
  const match = /^([46]?(?:tcp|udp)?)(?::(\d+(?:[-,]\d+)*))?$/i.exec(text);
  if (match === null) throw new ToolError(`${text}: an address has the form [TCP][:PORT]`);
  const [, protocol = '', ports = '0-65535'] = match;
  const ranges = ports.split(',').map((range) => range.split('-').map(Number));
  const isListed = (port = -1) =>
    ranges.some(([from = 0, to = from]) => from <= port && port <= to);
  return ({ local, peer }) =>
    !/6|udp/i.test(protocol) && (isListed(local.port) || isListed(peer?.port));
}

function stateTest(text: string | undefined): (socket: Socket) => boolean {
  if (text === undefined) return () => true;
  if (!/^tcp:(listen|established)$/i.test(text))
    throw new ToolError(`${text}: the only states are TCP:LISTEN and TCP:ESTABLISHED`);
  return ({ peer }) => (peer === undefined) === /listen/i.test(text);
}

function inTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, at) =>
    Math.max(...rows.map((row) => row[at]?.length ?? 0)),
  );
  const pad = (cell: string, at: number) => cell.padEnd(widths[at] ?? 0);
  return rows.map((cells) => `${cells.map(pad).join(' ').trimEnd()}\n`).join('');
}
