import {
  decodeAssignment,
  decodeSubscription,
} from '../../../../kafka/client/connection/consumer-protocol-codec.ts';
import { errorNameOf } from '../../../../kafka/protocol/error-codes.ts';
import {
  type OffsetCommitRequest,
  offsetCommitRequest,
  offsetCommitResponse,
} from '../../../../kafka/protocol/schemas/08-offset-commit.ts';
import {
  offsetFetchRequest,
  offsetFetchResponse,
} from '../../../../kafka/protocol/schemas/09-offset-fetch.ts';
import {
  joinGroupRequest,
  joinGroupResponse,
} from '../../../../kafka/protocol/schemas/11-join-group.ts';
import {
  heartbeatRequest,
  heartbeatResponse,
} from '../../../../kafka/protocol/schemas/12-heartbeat.ts';
import {
  leaveGroupRequest,
  leaveGroupResponse,
} from '../../../../kafka/protocol/schemas/13-leave-group.ts';
import {
  syncGroupRequest,
  syncGroupResponse,
} from '../../../../kafka/protocol/schemas/14-sync-group.ts';
import {
  consumerGroupHeartbeatRequest,
  consumerGroupHeartbeatResponse,
} from '../../../../kafka/protocol/schemas/68-consumer-group-heartbeat.ts';
import type { Subject } from '../arrow.ts';
import {
  type Context,
  type ExplainedApi,
  type Explanation,
  explain,
  listOf,
  topicName,
} from './explainer.ts';

const subject = (): Subject => 'groups';
const heartbeat: Explanation = { subject: 'routine', says: 'heartbeat' };
const unchanged: Explanation = { subject: 'routine', says: 'unchanged' };

export const groupApis: readonly ExplainedApi[] = [
  explain([joinGroupRequest, joinGroupResponse], {
    subject,
    request({ groupId: group, memberId, protocols }, { clientId: member }) {
      // An eager member may also name partitions, but it has released them.
      const isCooperative = protocols.every(({ name }) => /^cooperative-sticky$|stream/.test(name));
      const partitions = isCooperative ? ownedIn(protocols[0]?.metadata) : [];
      if (partitions.length === 0)
        return { says: memberId === '' ? 'joinAsNew' : 'join', label: group, values: { group } };
      const kept = { member, partitions };
      return {
        says: 'joinCooperatively',
        label: group,
        values: { group, partitions: listOf(partitions) },
        facts: [{ kind: 'group', group, state: 'PreparingRebalance', memberId, kept }],
      };
    },
    response({ generationId: generation, members }, { groupId: group }) {
      const common = {
        label: `generation ${generation}`,
        values: { generation, count: members.length },
      };
      if (members.length === 0) return { says: 'joined', ...common };
      const state = { state: 'CompletingRebalance', memberCount: members.length };
      return { says: 'joinedAsLeader', ...common, facts: [{ kind: 'group', group, ...state }] };
    },
  }),
  explain([syncGroupRequest, syncGroupResponse], {
    subject,
    request: ({ assignments }) => ({
      says: assignments.length === 0 ? 'askAssignment' : 'sendAssignment',
    }),
    response({ assignment }, { groupId: group, memberId }, { clientId: member }) {
      const partitions = decodeAssignment(assignment).map(
        (each) => `${each.topic}-${each.partition}`,
      );
      const assigned = { member, partitions };
      return {
        ...explainAssignment(partitions),
        facts: [{ kind: 'group', group, state: 'Stable', memberId, assigned }],
      };
    },
  }),
  explain([heartbeatRequest, heartbeatResponse], {
    subject,
    readsErrors: true,
    request: () => heartbeat,
    response({ errorCode }, { groupId: group }) {
      const label = errorNameOf(errorCode);
      if (label !== 'REBALANCE_IN_PROGRESS') return unchanged;
      return { says: label, label, facts: [{ kind: 'group', group, state: 'PreparingRebalance' }] };
    },
  }),
  explain([leaveGroupRequest, leaveGroupResponse], {
    subject,
    request: ({ groupId: group }) => ({ says: 'leave', label: group, values: { group } }),
  }),
  explain([consumerGroupHeartbeatRequest, consumerGroupHeartbeatResponse], {
    subject,
    request({ groupId: group, memberEpoch, topicPartitions }, context) {
      const label = `epoch ${memberEpoch}`;
      const says = (['joinByHeartbeat', 'leave', 'leaveAsStatic'] as const)[-memberEpoch];
      if (says !== undefined) return { says, label, values: { group } };
      if (topicPartitions === null) return heartbeat;
      return {
        says: 'owns',
        label,
        values: { partitions: listOf(namesOf(topicPartitions, context)) || '–' },
      };
    },
    response({ assignment }, { groupId: group }, context) {
      if (assignment === null) return unchanged;
      const partitions = namesOf(assignment.topicPartitions, context);
      const assigned = { member: context.clientId, partitions };
      return { ...explainAssignment(partitions), facts: [{ kind: 'group', group, assigned }] };
    },
  }),
  explain([offsetFetchRequest, offsetFetchResponse], {
    subject: () => 'reads',
    request: () => ({ says: 'askOffsets' }),
  }),
  explain([offsetCommitRequest, offsetCommitResponse], {
    subject: () => 'reads',
    request(request) {
      const offsets = Object.entries(committedBy(request)).map((each) => each.join('@'));
      return {
        says: 'commit',
        label: offsets[0] ?? '',
        values: { group: request.groupId, offsets: listOf(offsets) },
      };
    },
    response: (_, request) => ({
      says: 'offsetsStored',
      facts: [{ kind: 'group', group: request.groupId, committed: committedBy(request) }],
    }),
  }),
];

export function explainAssignment(partitions: readonly string[]): Explanation {
  const label = listOf(partitions);
  return {
    says: label === '' ? 'assignedNothing' : 'assigned',
    label,
    values: { partitions: label },
  };
}

export function namesOf(
  topics: readonly { topicId: string; partitions: readonly number[] }[],
  context: Context,
): readonly string[] {
  return topics.flatMap(({ topicId, partitions }) =>
    partitions.map((each) => `${topicName('', topicId, context)}-${each}`),
  );
}

function ownedIn(subscription: Uint8Array = new Uint8Array()): readonly string[] {
  try {
    return decodeSubscription(subscription).owned.map((each) => `${each.topic}-${each.partition}`);
  } catch {
    // The tap cuts long frames.
    return [];
  }
}

function committedBy({ topics }: OffsetCommitRequest): Record<string, number> {
  return Object.fromEntries(
    topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => [`${name}-${each.partitionIndex}`, each.committedOffset]),
    ),
  );
}
