import { baseName } from '../../../base/paths.ts';
import { inHashOrder } from '../../protocol/java-hash.ts';
import {
  bigLong,
  bool,
  buffer,
  int,
  long,
  record,
  string,
  utf8,
  type ValueOf,
} from '../wire/jute.ts';
import { KeeperError } from '../wire/keeper-error.ts';
import { acl, type Identity, openAcl, permissions, type Stat } from '../wire/messages.ts';
import { parentOf } from '../wire/znode-path.ts';
import { isAllowed } from './acls.ts';

/** A znode as snapshots store it. */
export const znode = record({
  path: string,
  data: buffer,
  acl,
  czxid: long,
  mzxid: long,
  /** The zxid of the last change of the children. */
  pzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  aversion: int,
  /** How many children were ever created. This is the next sequence number. */
  creations: int,
  /** A session id, or 0. */
  ephemeralOwner: bigLong,
  isContainer: bool,
});
export type Znode = ValueOf<typeof znode>;

/** Returns a persistent znode without data that every client may use. */
export function newZnode(path: string, zxid = 0, timeMs = 0): Znode {
  return {
    path,
    data: new Uint8Array(),
    acl: openAcl,
    ...{ czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: timeMs, mtime: timeMs },
    ...{ version: 0, aversion: 0, creations: 0 },
    ephemeralOwner: 0n,
    isContainer: false,
  };
}

/** Returns the znodes of an empty server. `membership` is the text of `/zookeeper/config`. */
export function builtInZnodes(membership: string): readonly Znode[] {
  const readOnly = openAcl.map((entry) => ({ ...entry, perms: permissions.read }));
  return [
    ...['/', '/zookeeper', '/zookeeper/quota'].map((path) => newZnode(path)),
    { ...newZnode('/zookeeper/config'), data: utf8(membership), acl: readOnly, version: -1 },
  ];
}

/** The znodes by path, with indexes of children and owners. `Transaction` has the rules for changes. */
export class DataTree {
  readonly #nodes = new Map<string, Znode>();
  readonly #children = new Map<string, Set<string>>();
  readonly #ephemerals = new Map<bigint, Set<string>>();
  #sizeBytes = 0;

  constructor(nodes: readonly Znode[]) {
    for (const node of nodes) this.put(node);
  }

  get nodes(): ReadonlyMap<string, Znode> {
    return this.#nodes;
  }

  /** Session id → paths of its ephemeral znodes. */
  get ephemerals(): ReadonlyMap<bigint, ReadonlySet<string>> {
    return this.#ephemerals;
  }

  /** The size of all paths and data. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Throws KeeperError NoNode. */
  get(path: string): Znode {
    const node = this.#nodes.get(path);
    if (node === undefined) throw new KeeperError('NoNode');
    return node;
  }

  /** Returns a znode if the client has one of the permissions. Throws KeeperError NoNode or NoAuth. */
  getAllowed(path: string, perms: number, identities: readonly Identity[]): Znode {
    const node = this.get(path);
    if (!isAllowed(node.acl, perms, identities)) throw new KeeperError('NoAuth');
    return node;
  }

  childrenOf(path: string): ReadonlySet<string> {
    return this.#children.get(path) ?? new Set();
  }

  ephemeralsOf(sessionId: bigint): readonly string[] {
    return inHashOrder([...(this.#ephemerals.get(sessionId) ?? [])], 16);
  }

  statOf(node: Znode): Stat {
    const numChildren = this.childrenOf(node.path).size;
    // `cversion` counts creations and deletions of children.
    const cversion = 2 * node.creations - numChildren;
    return { ...node, cversion, numChildren, dataLength: node.data?.byteLength ?? 0 };
  }

  /** Adds or replaces a znode. */
  put(node: Znode): void {
    const { path, ephemeralOwner } = node;
    this.#sizeBytes += sizeOf(node) - sizeOf(this.#nodes.get(path));
    this.#nodes.set(path, node);
    if (path !== '/') addTo(this.#children, parentOf(path), baseName(path));
    if (ephemeralOwner !== 0n) addTo(this.#ephemerals, ephemeralOwner, path);
  }

  remove(path: string): void {
    const node = this.get(path);
    this.#sizeBytes -= sizeOf(node);
    this.#nodes.delete(path);
    removeFrom(this.#children, parentOf(path), baseName(path));
    removeFrom(this.#ephemerals, node.ephemeralOwner, path);
  }
}

function sizeOf(node: Znode | undefined): number {
  return node === undefined ? 0 : node.path.length + (node.data?.byteLength ?? 0);
}

function addTo<Key>(index: Map<Key, Set<string>>, key: Key, value: string): void {
  index.set(key, (index.get(key) ?? new Set<string>()).add(value));
}

function removeFrom<Key>(index: Map<Key, Set<string>>, key: Key, value: string): void {
  index.get(key)?.delete(value);
  if (index.get(key)?.size === 0) index.delete(key);
}
