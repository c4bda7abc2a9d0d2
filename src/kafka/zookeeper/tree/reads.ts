import { inHashOrder } from '../../protocol/java-hash.ts';
import { KeeperError, keeperCodes } from '../wire/keeper-error.ts';
import {
  type EventType,
  type Identity,
  type PartRequest,
  type PartResult,
  permissions,
  type Request,
  type Result,
} from '../wire/messages.ts';
import { kindsOf, type Watches, type WatchKind } from '../wire/watches.ts';
import { isWithin } from '../wire/znode-path.ts';
import { isAllowed } from './acls.ts';
import type { DataTree, Znode } from './data-tree.ts';

/** A connected client, as reads see it. */
export interface Reader {
  readonly sessionId: bigint;
  readonly identities: readonly Identity[];
  readonly watches: Watches;
  sendEvent(type: EventType, path: string): void;
}

/** Limit for the reads of one `multiRead`. Each can return a megabyte. */
const MULTI_READS_MAX = 100;

/**
 * Responds from this server's own tree, which may be behind the leader's (`FinalRequestProcessor`). Returns undefined
 * if the request has to go through the log. Throws KeeperError.
 */
export function read(tree: DataTree, reader: Reader, request: Request): Result | undefined {
  const { op } = request;
  switch (op) {
    case 'exists':
      if (request.watch) reader.watches.add('data', request.path);
      return { op, stat: tree.statOf(tree.get(request.path)) };
    case 'getData':
      return { op, ...getData(tree, reader, request) };
    case 'getChildren':
    case 'getChildren2':
      return { op, ...getChildren(tree, reader, request) };
    case 'getACL':
      return getAcl(tree, reader, request.path);
    case 'getEphemerals': {
      const own = tree.ephemeralsOf(reader.sessionId);
      return { op, paths: own.filter((path) => path.startsWith(request.path)) };
    }
    case 'getAllChildrenNumber': {
      const root = tree.getAllowed(request.path, permissions.read, reader.identities).path;
      return {
        op,
        count: [...tree.nodes.keys()].filter((path) => isWithin(path, root)).length - 1,
      };
    }
    case 'multiRead':
      if (MULTI_READS_MAX < request.parts.length) throw new KeeperError('BadArguments');
      return { op, parts: request.parts.map((part) => readPart(tree, reader, part)) };
    case 'whoAmI':
      return { op, identities: reader.identities.map((own) => withoutHash(own, '')) };
    default:
      return changeWatches(tree, reader, request);
  }
}

function changeWatches(tree: DataTree, reader: Reader, request: Request): Result | undefined {
  const { watches } = reader;
  const { op } = request;
  switch (op) {
    case 'addWatch':
      watches.add(request.mode === 0 ? 'persistent' : 'recursive', request.path);
      return { op, code: keeperCodes.OK };
    case 'checkWatches':
    case 'removeWatches': {
      const kinds = kindsOf(request.watcherType);
      if (!kinds.some((kind) => watches.has(kind, request.path)))
        throw new KeeperError('NoWatcher');
      if (op === 'removeWatches') watches.remove(kinds, request.path);
      return { op };
    }
    case 'setWatches':
    case 'setWatches2':
      setWatches(tree, reader, { persistent: [], recursive: [], ...request });
      return { op };
    default:
      return undefined;
  }
}

/** Restores the watches of a client that has reconnected. Sends the events that it has missed. */
function setWatches(
  tree: DataTree,
  reader: Reader,
  request: Omit<Request<'setWatches2'>, 'op'>,
): void {
  for (const kind of ['data', 'exist', 'child', 'persistent', 'recursive'] as const) {
    for (const path of request[kind]) {
      const missed = missedEvent(kind, tree.nodes.get(path), request.relativeZxid);
      if (missed === undefined) reader.watches.add(kind, path);
      else reader.sendEvent(missed, path);
    }
  }
}

function missedEvent(
  kind: WatchKind,
  node: Znode | undefined,
  seenZxid: number,
): EventType | undefined {
  if (kind === 'persistent' || kind === 'recursive') return undefined;
  if (kind === 'exist') return node && 'NodeCreated';
  if (node === undefined) return 'NodeDeleted';
  if (kind === 'data') return seenZxid < node.mzxid ? 'NodeDataChanged' : undefined;
  return seenZxid < node.pzxid ? 'NodeChildrenChanged' : undefined;
}

type WatchedRead = Omit<Request<'getData'>, 'op'>;

function getData(tree: DataTree, reader: Reader, { path, watch }: WatchedRead) {
  const node = tree.getAllowed(path, permissions.read, reader.identities);
  if (watch) reader.watches.add('data', path);
  return { data: node.data, stat: tree.statOf(node) };
}

function getChildren(tree: DataTree, reader: Reader, { path, watch }: WatchedRead) {
  const node = tree.getAllowed(path, permissions.read, reader.identities);
  if (watch) reader.watches.add('child', path);
  return { children: inHashOrder([...tree.childrenOf(path)], 8), stat: tree.statOf(node) };
}

/** Returns the ACL. Only an administrator of the znode gets the hashes of passwords. */
function getAcl(tree: DataTree, { identities }: Reader, path: string): Result {
  const node = tree.getAllowed(path, permissions.read | permissions.admin, identities);
  const isAdmin = isAllowed(node.acl, permissions.admin, identities);
  const acl = isAdmin ? node.acl : node.acl.map((entry) => withoutHash(entry, ':x'));
  return { op: 'getACL', acl, stat: tree.statOf(node) };
}

function withoutHash<T extends Identity>(entry: T, instead: string): T {
  return entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/s, instead) } : entry;
}

function readPart(tree: DataTree, reader: Reader, part: PartRequest): PartResult {
  try {
    if (part.op === 'getData') return { op: part.op, ...getData(tree, reader, part) };
    if (part.op === 'getChildren') return { op: part.op, ...getChildren(tree, reader, part) };
    return { op: 'error', code: keeperCodes.BadArguments };
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
    return { op: 'error', code: keeperCodes[error.code] };
  }
}
