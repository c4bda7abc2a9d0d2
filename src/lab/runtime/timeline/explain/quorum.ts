import { voteRequest, voteResponse } from '../../../../kafka/protocol/schemas/52-vote.ts';
import {
  beginQuorumEpochRequest,
  beginQuorumEpochResponse,
} from '../../../../kafka/protocol/schemas/53-begin-quorum-epoch.ts';
import {
  endQuorumEpochRequest,
  endQuorumEpochResponse,
} from '../../../../kafka/protocol/schemas/54-end-quorum-epoch.ts';
import {
  brokerRegistrationRequest,
  brokerRegistrationResponse,
} from '../../../../kafka/protocol/schemas/62-broker-registration.ts';
import {
  brokerHeartbeatRequest,
  brokerHeartbeatResponse,
} from '../../../../kafka/protocol/schemas/63-broker-heartbeat.ts';
import type { Lane, Subject, VoterRole } from '../arrow.ts';
import { type ExplainedApi, type Explanation, explain } from './explainer.ts';

const subject = (): Subject => 'quorum';

export const quorumApis: readonly ExplainedApi[] = [
  explain([voteRequest, voteResponse], {
    subject,
    request({ topics }, { client }) {
      const {
        replicaEpoch: epoch = 0,
        lastOffset: offset = 0,
        preVote,
      } = topics[0]?.partitions[0] ?? {};
      if (preVote) return { says: 'preVote', label: 'preVote' };
      return { says: 'askVote', ...becomes(client, 'candidate', epoch), values: { epoch, offset } };
    },
    response({ topics }, request, { server }) {
      const { leaderEpoch = 0, voteGranted } = topics[0]?.partitions[0] ?? {};
      if (!voteGranted) return { says: 'voteRefused', label: '✕' };
      if (request.topics[0]?.partitions[0]?.preVote) return { says: 'responds', label: '✓' };
      return { says: 'voteGranted', ...becomes(server, 'voted', leaderEpoch), label: '✓' };
    },
  }),
  explain([beginQuorumEpochRequest, beginQuorumEpochResponse], {
    subject,
    request: (request, { client }) => ({
      says: 'announce',
      ...becomes(client, 'leader', epochOf(request)),
    }),
    response: (response, _, { server }) => ({
      says: 'follow',
      ...becomes(server, 'follower', epochOf(response)),
    }),
  }),
  explain([endQuorumEpochRequest, endQuorumEpochResponse], {
    subject,
    request: (request, { client }) => ({
      says: 'resign',
      ...becomes(client, 'resigned', epochOf(request)),
    }),
  }),
  explain([brokerRegistrationRequest, brokerRegistrationResponse], {
    subject,
    request: ({ brokerId: broker }) => ({ says: 'register', values: { broker } }),
  }),
  explain([brokerHeartbeatRequest, brokerHeartbeatResponse], {
    subject: ({ wantShutDown }) => (wantShutDown ? 'quorum' : 'routine'),
    request: ({ wantShutDown }) =>
      wantShutDown ? { says: 'wantShutdown', label: 'wantShutDown' } : { says: 'heartbeat' },
    response: ({ shouldShutDown }) =>
      shouldShutDown
        ? { says: 'mayShutDown', label: 'shouldShutDown' }
        : { subject: 'routine', says: 'responds' },
  }),
];

function becomes({ machine }: Lane, role: VoterRole, epoch: number): Omit<Explanation, 'says'> {
  return {
    label: `epoch ${epoch}`,
    values: { epoch },
    facts: [{ kind: 'voter', machine, role, epoch }],
  };
}

function epochOf(message: {
  topics: readonly { partitions: readonly { leaderEpoch: number }[] }[];
}): number {
  return message.topics[0]?.partitions[0]?.leaderEpoch ?? 0;
}
