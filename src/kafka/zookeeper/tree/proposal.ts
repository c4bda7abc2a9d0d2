import { DecodeError } from '../../protocol/errors.ts';
import {
  bigLong,
  bytes,
  int,
  type Jute,
  record,
  string,
  type ValueOf,
  vector,
} from '../wire/jute.ts';
import { encodeBody, identity, ops, type Request, readRequest } from '../wire/messages.ts';

const request: Jute<Request> = {
  read(reader) {
    const start = reader.position;
    const found = readRequest(reader.int32(), reader);
    if (found !== undefined) return found;
    throw new DecodeError('Unknown operation', { start, end: reader.position });
  },
  write(writer, value) {
    writer.int32(ops[value.op].type);
    writer.bytes(encodeBody('request', value));
  },
};

const sessionFields = {
  sessionId: bigLong,
  /** The only connection that may use the session. Its id is unique in the ensemble. */
  connectionId: bigLong,
  password: bytes,
  timeoutMs: int,
};
export const session = record(sessionFields);
export type Session = ValueOf<typeof session>;

const kinds = {
  createSession: session,
  /** Gives a session to a new connection. Delayed requests of the old connection then fail. */
  moveSession: session,
  request: record({
    sessionId: bigLong,
    connectionId: bigLong,
    identities: vector(identity),
    request,
  }),
  expireSession: record({ sessionId: bigLong }),
  deleteContainer: record({ path: string }),
};
type Kind = keyof typeof kinds;

/** A record of the ensemble's log. Every server applies it and comes to the same result. */
export type Proposal<K extends Kind = Kind> = {
  [Each in Kind]: { readonly kind: Each } & ValueOf<(typeof kinds)[Each]>;
}[K];

export const proposal: Jute<Proposal> = {
  read(reader) {
    const kind = string.read(reader);
    if (Object.hasOwn(kinds, kind))
      return { kind, ...kinds[kind as Kind].read(reader) } as Proposal;
    throw new DecodeError('Unknown kind of proposal', { start: 0, end: reader.position });
  },
  write(writer, value) {
    const fields: Jute<object> = kinds[value.kind];
    string.write(writer, value.kind);
    fields.write(writer, value);
  },
};
