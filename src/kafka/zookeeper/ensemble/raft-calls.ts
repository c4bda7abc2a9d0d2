import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import type { MessageInput, MessageOf, MessageSchema } from '../../protocol/schema.ts';
import { fetchRequest, fetchResponse } from '../../protocol/schemas/01-fetch.ts';
import { voteRequest, voteResponse } from '../../protocol/schemas/52-vote.ts';
import {
  beginQuorumEpochRequest,
  beginQuorumEpochResponse,
} from '../../protocol/schemas/53-begin-quorum-epoch.ts';
import {
  endQuorumEpochRequest,
  endQuorumEpochResponse,
} from '../../protocol/schemas/54-end-quorum-epoch.ts';
import {
  fetchSnapshotRequest,
  fetchSnapshotResponse,
} from '../../protocol/schemas/59-fetch-snapshot.ts';
import type { RaftClient } from '../../raft/driver/raft-client.ts';
import type { RaftTransport } from '../../raft/driver/raft-client-options.ts';
import type { RaftRequest, RaftResponse } from '../../raft/quorum/raft-messages.ts';
import * as wire from '../../raft/wire/raft-wire-client.ts';
import { RaftApis } from '../../raft/wire/raft-wire-server.ts';
import { KeeperError } from '../wire/keeper-error.ts';
import type { PeerLinks } from './peer-links.ts';

// The servers exchange the Raft messages of Kafka in their newest versions. `RaftApis` validates them.

type Send = (body: Uint8Array) => Promise<Uint8Array>;

const clusterId = 'zookeeper';

const calls = {
  vote: callOf(voteRequest, voteResponse, (apis) => apis.vote),
  'begin-quorum-epoch': callOf(
    beginQuorumEpochRequest,
    beginQuorumEpochResponse,
    (apis) => apis.beginQuorumEpoch,
  ),
  'end-quorum-epoch': callOf(
    endQuorumEpochRequest,
    endQuorumEpochResponse,
    (apis) => apis.endQuorumEpoch,
  ),
  fetch: callOf(fetchRequest, fetchResponse, (apis) => apis.fetch),
  'fetch-snapshot': callOf(
    fetchSnapshotRequest,
    fetchSnapshotResponse,
    (apis) => apis.fetchSnapshot,
  ),
};

/**
 * Returns a transport that reports only the latest request to each server. After a change of its role, Raft does not
 * wait for an earlier request. A late response would start a second series of fetches beside the first one.
 */
export function raftTransport(links: PeerLinks): RaftTransport {
  const latest = new Map<number, Promise<RaftResponse>>();
  return {
    send: (to, request) =>
      new Promise((resolve) => {
        const response = sendRaftRequest((body) => links.call(to, request.api, body), request);
        latest.set(to, response);
        const report = () => latest.get(to) === response && resolve(response);
        response.then(report, report);
      }),
  };
}

async function sendRaftRequest(send: Send, request: RaftRequest): Promise<RaftResponse> {
  const { api } = request;
  switch (api) {
    case 'vote':
      return wire.voteFromWire(await calls[api].ask(send, wire.voteToWire(request, clusterId)));
    case 'begin-quorum-epoch': {
      const message = wire.beginQuorumEpochToWire(request, clusterId, []);
      return wire.acknowledgementFromWire(await calls[api].ask(send, message));
    }
    case 'end-quorum-epoch': {
      const message = wire.endQuorumEpochToWire(request, clusterId, []);
      return wire.acknowledgementFromWire(await calls[api].ask(send, message));
    }
    case 'fetch': {
      const message = wire.fetchToWire(request, clusterId);
      return wire.fetchFromWire(request, await calls[api].ask(send, message));
    }
    case 'fetch-snapshot': {
      const message = wire.fetchSnapshotToWire(request, clusterId);
      return wire.fetchSnapshotFromWire(await calls[api].ask(send, message));
    }
    case 'update-voter':
      throw new KeeperError('ReconfigDisabled');
  }
}

/** Rejects with DecodeError, or with KeeperError for an unknown API. */
export async function serveRaftRequest(
  raft: RaftClient,
  api: string,
  body: Uint8Array,
): Promise<Uint8Array> {
  if (!Object.hasOwn(calls, api)) throw new KeeperError('Unimplemented');
  // Addresses come from the configuration only.
  const none = () => undefined;
  const apis = new RaftApis(clusterId, raft, {
    addressOf: none,
    learnFrom: none,
    problemWith: none,
  });
  return await calls[api as keyof typeof calls].serve(apis, body);
}

function callOf<const Q extends MessageSchema, const S extends MessageSchema>(
  request: Q,
  response: S,
  methodOf: (
    apis: RaftApis,
  ) => (message: MessageOf<Q>, version: number) => Promise<MessageInput<S>>,
) {
  const [, version] = request.versions;
  return {
    async ask(send: Send, message: MessageInput<Q>): Promise<MessageOf<S>> {
      return decodeMessage(response, version, await send(encodeMessage(request, version, message)));
    },
    async serve(apis: RaftApis, body: Uint8Array): Promise<Uint8Array> {
      const handle = methodOf(apis).bind(apis);
      return encodeMessage(
        response,
        version,
        await handle(decodeMessage(request, version, body), version),
      );
    },
  };
}
