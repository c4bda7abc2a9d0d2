import { type FileSystem, readTextFile } from '../../base/file-system.ts';
import type { SocketAddress } from '../../base/network.ts';

/** A line `server.<id>=<host>:<port>:<electionPort>`. */
export interface Member extends SocketAddress {
  readonly id: number;
  readonly electionPort: number;
}

/** The settings of `zookeeper.properties` (`QuorumPeerConfig`). */
export interface ZooKeeperConfig {
  /** An absolute path. */
  readonly dataDir: string;
  readonly clientAddress: SocketAddress;
  readonly tickMs: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** `syncLimit` in milliseconds: how long a server waits for the response of another one. */
  readonly syncTimeoutMs: number;
  /** Limit for the connections from one address. 0 means no limit. */
  readonly maxClientCnxns: number;
  /** The number of log records between two snapshots. */
  readonly snapCount: number;
  /** The four-letter words that clients may use. `*` allows all. */
  readonly whitelist: readonly string[];
  readonly myId: number;
  /** Empty for a standalone server. */
  readonly members: readonly Member[];
  /** The digest identity that passes every ACL. */
  readonly superDigest: string | undefined;
  /** User → password for SASL. */
  readonly saslUsers: ReadonlyMap<string, string>;
}

/** The configuration is not valid. The message is ZooKeeper's if ZooKeeper has the same error. */
export class ZooKeeperConfigError extends Error {
  override readonly name = 'ZooKeeperConfigError';
  readonly javaName = 'java.lang.IllegalArgumentException';
}

type Properties = Readonly<Record<string, string>>;

/** Checks the settings and reads `myid`. Rejects with ZooKeeperConfigError or FileError. */
export async function readZooKeeperConfig(
  files: FileSystem,
  properties: Properties,
): Promise<ZooKeeperConfig> {
  const number = (name: string, fallback?: number) => toNumber(name, properties[name] ?? fallback);
  const dataDir = properties['dataDir']?.trim() ?? refuse('dataDir is not set');
  const listed = Object.entries(properties)
    .filter(([name]) => name.startsWith('server.'))
    .map(toMember);
  const members = listed.length === 1 ? [] : listed.sort((a, b) => a.id - b.id);
  const isStandalone = members.length === 0;
  if (!isStandalone) number('initLimit');
  const tickMs = number('tickTime', 3000) || refuse('tickTime must be at least 1');
  return {
    dataDir,
    clientAddress: {
      host: properties['clientPortAddress']?.trim() ?? '',
      port: number('clientPort'),
    },
    tickMs,
    minSessionTimeoutMs: number('minSessionTimeout', 2 * tickMs),
    maxSessionTimeoutMs: number('maxSessionTimeout', 20 * tickMs),
    syncTimeoutMs: isStandalone ? 0 : number('syncLimit') * tickMs,
    maxClientCnxns: number('maxClientCnxns', 60),
    snapCount: number('snapCount', 100_000),
    whitelist: ['srvr', ...(properties['4lw.commands.whitelist'] ?? '').split(/[\s,]+/)],
    myId: isStandalone ? 1 : await readMyId(files, `${dataDir}/myid`),
    members,
    superDigest: properties['DigestAuthenticationProvider.superDigest'],
    saslUsers: await readSaslUsers(files, properties['java.security.auth.login.config']),
  };
}

/** Returns the text of `/zookeeper/config`. */
export function membershipOf({ members }: ZooKeeperConfig): string {
  const lines = members.map(
    ({ id, host, port, electionPort }) =>
      `server.${id}=${host}:${port}:${electionPort}:participant`,
  );
  return members.length === 0 ? '' : [...lines, 'version=0'].join('\n');
}

function toMember([name, value]: readonly [string, string]): Member {
  const [, host, port, electionPort] =
    /^([^:]+):(\d+):(\d+)(:participant)?$/.exec(value.trim()) ?? [];
  if (host === undefined) refuse(`${name}=${value} does not have the form host:port:port`);
  const id = toNumber(name, name.slice('server.'.length));
  return { id, host, port: Number(port), electionPort: Number(electionPort) };
}

async function readMyId(files: FileSystem, path: string): Promise<number> {
  if ((await files.stat(path)) === undefined) refuse('myid file is missing');
  return toNumber('serverid', await readTextFile(files, path));
}

/** Reads the options `user_<name>="<password>"` from the section `Server` of a JAAS file. */
async function readSaslUsers(
  files: FileSystem,
  path: string | undefined,
): Promise<ReadonlyMap<string, string>> {
  const text = path === undefined ? '' : await readTextFile(files, path);
  const [section = ''] = /^\s*Server\s*\{("[^"]*"|[^"}])*/m.exec(text) ?? [];
  // Comments and other quoted values match too, so that no user is found inside them.
  const pieces = section.matchAll(
    /\/\/.*|\/\*[\s\S]*?\*\/|"[^"]*"|\buser_([^\s=]+)\s*=\s*"([^"]*)"/g,
  );
  return new Map(
    [...pieces].flatMap(([, user, password = '']) => (user ? [[user, password]] : [])),
  );
}

function toNumber(name: string, value: string | number | undefined): number {
  if (value === undefined) refuse(`${name} is not set`);
  const text = String(value).trim();
  return /^\d{1,9}$/.test(text) ? Number(text) : refuse(`${name} ${text} is not a number`);
}

function refuse(message: string): never {
  throw new ZooKeeperConfigError(message);
}
