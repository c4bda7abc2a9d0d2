import { hex } from '../wire/hex.ts';
import { zookeeperVersion } from '../wire/messages.ts';
import { membershipOf } from '../zookeeper-config.ts';
import type { ServerState } from './server-connection.ts';
import { Traffic } from './traffic.ts';

type Lines = readonly string[];

const versionLine = `Zookeeper version: ${zookeeperVersion}`;

/** The words that need a server with a quorum. */
const words = new Map<string, (server: ServerState) => Lines>([
  ['srvr', (server) => [versionLine, ...summary(server)]],
  ['stat', (server) => [versionLine, 'Clients:', ...clients(server), ...summary(server)]],
  ['cons', clients],
  ['mntr', metrics],
  ['conf', settings],
  ['dump', sessions],
  ['wchs', watchSummary],
  ['wchc', (server) => grouped(watchesOf(server))],
  ['wchp', (server) => grouped(watchesOf(server).map(([session, path]) => [path, session]))],
  ['srst', (server) => reset([server], 'Server')],
  ['crst', (server) => reset(server.connections, 'Connection')],
]);

/** Returns the response to a command such as `ruok`. Every client may use the words of `4lw.commands.whitelist`. */
export function respondToWord(server: ServerState, word: string): string {
  if (!server.config.whitelist.some((allowed) => allowed === word || allowed === '*')) {
    return `${word} is not executed because it is not in the whitelist.\n`;
  }
  const isServing = server.peer.mode !== 'looking';
  if (word === 'ruok') return 'imok';
  if (word === 'isro') return isServing ? 'rw' : 'null';
  if (word === 'envi') return `Environment:\nzookeeper.version=${zookeeperVersion}\n`;
  if (!isServing) return 'This ZooKeeper instance is not currently serving requests\n';
  const known = `ruok, isro, envi, ${[...words.keys()].join(', ')}`;
  const lines = words.get(word)?.(server) ?? [
    `This server does not have ${word}. It has ${known}.`,
  ];
  return `${lines.join('\n')}\n`;
}

function summary(server: ServerState): Lines {
  const { traffic, connections, peer } = server;
  const { min, avg, max } = traffic.latency;
  return [
    `Latency min/avg/max: ${min}/${avg}/${max}`,
    `Received: ${traffic.received}`,
    `Sent: ${traffic.sent}`,
    `Connections: ${connections.size}`,
    `Outstanding: ${outstanding(server)}`,
    `Zxid: ${hex(peer.database.zxid)}`,
    `Mode: ${peer.mode}`,
    `Node count: ${nodeCount(server)}`,
  ];
}

function clients({ connections }: ServerState): Lines {
  const lines = Array.from(connections, ({ remote, queue, traffic, sessionId }) => {
    const counts = `queued=${queue.length},recved=${traffic.received},sent=${traffic.sent}`;
    const state = sessionId === 0n ? `[0](${counts})` : `[1](${counts},sid=${hex(sessionId)})`;
    return ` /${remote.host}:${remote.port}${state}`;
  });
  return [...lines, ''];
}

function metrics(server: ServerState): Lines {
  const { traffic, peer, ports } = server;
  const { tree } = peer.database;
  return Object.entries({
    version: zookeeperVersion,
    server_state: peer.mode,
    ephemerals_count: [...tree.ephemerals.values()].reduce((sum, { size }) => sum + size, 0),
    num_alive_connections: server.connections.size,
    avg_latency: traffic.latency.avg,
    outstanding_requests: outstanding(server),
    znode_count: nodeCount(server),
    global_sessions: peer.database.sessions.size,
    packets_sent: traffic.sent,
    packets_received: traffic.received,
    watch_count: watchesOf(server).length,
    min_latency: traffic.latency.min,
    approximate_data_size: tree.sizeBytes,
    uptime: Math.round(ports.clock.monotonicMs() - server.startedAtMs),
    max_latency: traffic.latency.max,
  }).map(([name, value]) => `zk_${name}\t${value}`);
}

function settings({ config }: ServerState): Lines {
  return [
    `clientPort=${config.clientAddress.port}`,
    `dataDir=${config.dataDir}`,
    `tickTime=${config.tickMs}`,
    `maxClientCnxns=${config.maxClientCnxns}`,
    `minSessionTimeout=${config.minSessionTimeoutMs}`,
    `maxSessionTimeout=${config.maxSessionTimeoutMs}`,
    `serverId=${config.myId}`,
    ...(config.members.length === 0 ? [] : ['membership: ', membershipOf(config)]),
  ];
}

function sessions({ peer: { database } }: ServerState): Lines {
  const { ephemerals } = database.tree;
  return [
    'SessionTracker dump:',
    `Global Sessions(${database.sessions.size}):`,
    ...Array.from(database.sessions, ([id, { timeoutMs }]) => `${hex(id)}\t${timeoutMs}ms`),
    'ephemeral nodes dump:',
    `Sessions with Ephemerals (${ephemerals.size}):`,
    ...Array.from(ephemerals, ([id, paths]) => [`${hex(id)}:`, ...paths].join('\n\t')),
  ];
}

function watchSummary(server: ServerState): Lines {
  const watches = watchesOf(server);
  const count = (column: 0 | 1) => new Set(watches.map((watch) => watch[column])).size;
  return [`${count(0)} connections watching ${count(1)} paths`, `Total watches:${watches.length}`];
}

function watchesOf({ connections }: ServerState): (readonly [session: string, path: string])[] {
  return [...connections].flatMap(({ sessionId, watches }) =>
    watches.paths().map((path) => [hex(sessionId), path] as const),
  );
}

/** Lists each heading once, with its items indented below it. */
function grouped(pairs: readonly (readonly [heading: string, item: string])[]): Lines {
  const groups = new Map<string, string>();
  for (const [heading, item] of pairs)
    groups.set(heading, `${groups.get(heading) ?? heading}\n\t${item}`);
  return [...groups.values()];
}

function reset(owners: Iterable<{ traffic: Traffic }>, kind: string): Lines {
  for (const owner of owners) owner.traffic = new Traffic();
  return [`${kind} stats reset.`];
}

function outstanding({ connections }: ServerState): number {
  return [...connections].reduce((sum, { queue }) => sum + queue.length, 0);
}

/** Counts the root twice, as ZooKeeper does. */
function nodeCount({ peer }: ServerState): number {
  return peer.database.tree.nodes.size + 1;
}
