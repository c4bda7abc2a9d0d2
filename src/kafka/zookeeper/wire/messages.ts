import type { ByteReader } from '../../protocol/byte-reader.ts';
import { DecodeError } from '../../protocol/errors.ts';
import {
  bigLong,
  bool,
  buffer,
  bytes,
  encode,
  type Fields,
  int,
  type Jute,
  long,
  optional,
  record,
  string,
  type ValueOf,
  vector,
} from './jute.ts';

// The messages of ZooKeeper 3.8's client protocol (`zookeeper.jute`).

/** The ZooKeeper whose protocol this is. Clients parse the number. */
export const zookeeperVersion = '3.8.4-brokerlab, built on 2026-12-25 00:00 UTC';

const sessionFields = {
  timeoutMs: int,
  sessionId: bigLong,
  password: bytes,
  readOnly: optional(bool),
};
export const connectRequest = record({
  protocolVersion: int,
  lastZxidSeen: long,
  ...sessionFields,
});
/** A timeout of 0 says that the session has expired. */
export const connectResponse = record({ protocolVersion: int, ...sessionFields });

export const requestHeader = record({ xid: int, type: int });
export const replyHeader = record({ xid: int, zxid: long, code: int });
export const fixedXids = { event: -1, ping: -2, auth: -4, setWatches: -8 } as const;

/** The index of a name is its number in `watcherEvent`. */
export const eventTypes = [
  'None',
  'NodeCreated',
  'NodeDeleted',
  'NodeDataChanged',
  'NodeChildrenChanged',
] as const;
export type EventType = (typeof eventTypes)[number];
export const watcherEvent = record({ type: int, state: int, path: string });

export const identity = record({ scheme: string, id: string });
export type Identity = ValueOf<typeof identity>;

export const permissions = { read: 1, write: 2, create: 4, delete: 8, admin: 16, all: 31 } as const;
export const acl = vector(record({ perms: int, scheme: string, id: string }));
export type Acl = ValueOf<typeof acl>;
export const openAcl: Acl = [{ perms: permissions.all, scheme: 'world', id: 'anyone' }];

/** The flags of `create`. Only `ephemeral` and `sequential` can be added to each other. */
export const createModes = {
  persistent: 0,
  ephemeral: 1,
  sequential: 2,
  container: 4,
  ttl: 5,
} as const;

/** The version that matches every version of a znode. */
export const ANY_VERSION = -1;

const stat = record({
  czxid: long,
  mzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: bigLong,
  dataLength: int,
  numChildren: int,
  pzxid: long,
});
export type Stat = ValueOf<typeof stat>;

function op<Request extends Fields, Result extends Fields>(
  type: number,
  request: Request,
  result: Result,
) {
  return { type, request: record(request), result: record(result) };
}

const path = string;
const strings = vector(string);
const creation = { path, data: buffer, acl, flags: int };
const watchLists = { relativeZxid: long, data: strings, exist: strings, child: strings };

/** The operations that can be part of a multi. `error` is only a result. */
const parts = {
  error: op(-1, {}, { code: int }),
  create: op(1, creation, { path }),
  delete: op(2, { path, version: int }, {}),
  getData: op(4, { path, watch: bool }, { data: buffer, stat }),
  setData: op(5, { path, data: buffer, version: int }, { stat }),
  getChildren: op(8, { path, watch: bool }, { children: strings }),
  check: op(13, { path, version: int }, {}),
  create2: op(15, creation, { path, stat }),
  createContainer: op(19, creation, { path, stat }),
  createTTL: op(21, { ...creation, ttlMs: long }, { path, stat }),
};

const multiHeader = record({ type: int, isDone: bool, code: int });

export const ops = {
  ...parts,
  closeSession: op(-11, {}, {}),
  exists: op(3, { path, watch: bool }, { stat }),
  getACL: op(6, { path }, { acl, stat }),
  setACL: op(7, { path, acl, version: int }, { stat }),
  sync: op(9, { path }, { path }),
  ping: op(11, {}, {}),
  getChildren2: op(12, { path, watch: bool }, { children: strings, stat }),
  multi: op(14, { parts: multi('request') }, { parts: multi('result') }),
  reconfig: op(16, {}, {}),
  checkWatches: op(17, { path, watcherType: int }, {}),
  removeWatches: op(18, { path, watcherType: int }, {}),
  multiRead: op(22, { parts: multi('request') }, { parts: multi('result') }),
  auth: op(100, { authType: int, scheme: string, credentials: string }, {}),
  setWatches: op(101, watchLists, {}),
  sasl: op(102, { token: string }, { token: string }),
  getEphemerals: op(103, { path }, { paths: strings }),
  getAllChildrenNumber: op(104, { path }, { count: int }),
  setWatches2: op(105, { ...watchLists, persistent: strings, recursive: strings }, {}),
  addWatch: op(106, { path, mode: int }, { code: int }),
  whoAmI: op(107, {}, { identities: vector(identity) }),
};

type Side = 'request' | 'result';
type Messages<Table extends Record<string, Record<Side, unknown>>, S extends Side> = {
  [Name in keyof Table]: { readonly op: Name } & ValueOf<Table[Name][S]>;
};
type Part<S extends Side> = Messages<typeof parts, S>[keyof typeof parts];

export type OpName = keyof typeof ops;
export type Request<Name extends OpName = OpName> = Messages<typeof ops, 'request'>[Name];
export type Result<Name extends OpName = OpName> = Messages<typeof ops, 'result'>[Name];
export type PartRequest = Part<'request'>;
export type PartResult = Part<'result'>;

const opNames = new Map(Object.entries(ops).map(([name, { type }]) => [type, name as OpName]));

/** Reads the body of a request. Returns undefined for an unknown type. Throws DecodeError. */
export function readRequest(type: number, reader: ByteReader): Request | undefined {
  const name = opNames.get(type);
  return name && ({ op: name, ...ops[name].request.read(reader) } as Request);
}

/** Reads the body of a reply. Throws DecodeError. */
export function readResult(name: OpName, reader: ByteReader): Result {
  return { op: name, ...ops[name].result.read(reader) } as Result;
}

export function encodeBody(side: Side, message: Request | Result): Uint8Array {
  return encode<object>(ops[message.op][side], message);
}

/** The parts of a multi. Each has a header, and one more header ends the list. */
function multi<S extends Side>(side: S): Jute<readonly Part<S>[]> {
  return {
    read(reader) {
      const messages: Part<S>[] = [];
      for (;;) {
        const start = reader.position;
        const { type, isDone } = multiHeader.read(reader);
        if (isDone) return messages;
        const [name, part] = Object.entries(parts).find(([, each]) => each.type === type) ?? [];
        if (part === undefined) {
          throw new DecodeError(`Invalid type ${type} in a multi`, { start, end: reader.position });
        }
        messages.push({ op: name, ...part[side].read(reader) } as Part<S>);
      }
    },
    write(writer, messages: readonly { op: keyof typeof parts; code?: number }[]) {
      for (const message of messages) {
        const part = parts[message.op];
        const code = side === 'request' ? -1 : (message.code ?? 0);
        multiHeader.write(writer, { type: part.type, isDone: false, code });
        writer.bytes(encode<object>(part[side], message));
      }
      multiHeader.write(writer, { type: -1, isDone: true, code: -1 });
    },
  };
}
