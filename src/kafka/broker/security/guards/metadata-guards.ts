import { topicById, topicByName } from '../../../controller/image/metadata-image.ts';
import { defaultErrorMessage } from '../../../protocol/error-codes.ts';
import { isInternalTopic } from '../../../protocol/internal-topics.ts';
import type { MessageInput } from '../../../protocol/schema.ts';
import {
  type MetadataRequest,
  metadataRequest,
  metadataResponse,
} from '../../../protocol/schemas/03-metadata.ts';
import {
  deleteTopicsRequest,
  deleteTopicsResponse,
} from '../../../protocol/schemas/20-delete-topics.ts';
import {
  describeTopicPartitionsRequest,
  describeTopicPartitionsResponse,
} from '../../../protocol/schemas/75-describe-topic-partitions.ts';
import { ZERO_UUID } from '../../../protocol/uuid.ts';
import { askedTopics, hasValidCursor } from '../../metadata/asked-topics.ts';
import { authorizedOperations } from '../../metadata/authorized-operations.ts';
import type { Access } from '../access.ts';
import {
  topicDeniedCode as errorCode,
  type Guard,
  type GuardedCall,
  guard,
  topicDenied,
} from '../guard.ts';
import { clusterRights } from './cluster-guards.ts';

type MetadataResponse = MessageInput<typeof metadataResponse>;
type MetadataTopic = NonNullable<MetadataResponse['topics']>[number];
type AskedTopic = NonNullable<MetadataRequest['topics']>[number];
type MetadataCall = GuardedCall<MetadataRequest, MetadataResponse>;

/** Hides topics that the client may not describe, and does not tell whether they exist. */
const metadata = guard(metadataRequest, metadataResponse, (call) => {
  const { access, request, pass, apiVersion } = call;
  const isAll = request.topics === null || (apiVersion === 0 && request.topics.length === 0);
  if (isAll) {
    return pass(request, (response) => ({
      ...withRights(access, response),
      topics: (withRights(access, response).topics ?? []).filter(({ name }) =>
        access.has('DESCRIBE', 'TOPIC', name ?? ''),
      ),
    }));
  }
  const asked = askedTopics(request) ?? [];
  // The handler refuses such a request as a whole.
  if (apiVersion < 12 && asked.some(({ name }) => name === null)) return pass(request);
  const denied: MetadataTopic[] = [];
  const allowed = asked.filter((topic) => {
    const refusal = refusalOf(call, topic);
    if (refusal !== undefined) denied.push(refusal);
    return refusal === undefined;
  });
  const add = (response: MetadataResponse) => {
    const shown = withRights(access, response);
    return { ...shown, topics: [...(shown.topics ?? []), ...denied] };
  };
  // In version 0, an empty list would mean all topics.
  return pass({ ...request, topics: allowed }, add, Math.max(1, apiVersion));
});

function refusalOf(
  { access, node, request }: MetadataCall,
  { name, topicId }: AskedTopic,
): MetadataTopic | undefined {
  const { image } = node.controller;
  if (name === null) {
    const known = topicById(image, topicId)?.name;
    if (known === undefined || access.may('DESCRIBE', 'TOPIC', known)) return undefined;
    return { errorCode, name: null, topicId };
  }
  const refusal = { errorCode, name, topicId: ZERO_UUID };
  if (!access.may('DESCRIBE', 'TOPIC', name)) {
    return { ...refusal, isInternal: isInternalTopic(name) };
  }
  const isCreating =
    request.allowAutoTopicCreation &&
    node.config.boolean('auto.create.topics.enable') &&
    topicByName(image, name) === undefined;
  if (!isCreating || access.hasCluster('CREATE') || access.may('CREATE', 'TOPIC', name)) {
    return undefined;
  }
  return refusal;
}

/** Replaces the rights that handlers return, which are all, by those of the client. */
function withRights(access: Access, response: MetadataResponse): MetadataResponse {
  return {
    ...response,
    ...clusterRights(access, response.clusterAuthorizedOperations),
    topics: (response.topics ?? []).map((topic) => ({ ...topic, ...topicRights(access, topic) })),
  };
}

function topicRights(
  access: Access,
  {
    name,
    topicAuthorizedOperations: all,
  }: {
    readonly name?: string | null | undefined;
    readonly topicAuthorizedOperations?: number | undefined;
  },
): { readonly topicAuthorizedOperations?: number } {
  if (all === undefined || all === authorizedOperations.unknown) return {};
  return { topicAuthorizedOperations: access.operationsOf('TOPIC', name ?? '') };
}

const describeTopicPartitions = guard(
  describeTopicPartitionsRequest,
  describeTopicPartitionsResponse,
  ({ access, request, node, pass }) => {
    // The handler refuses this request without a look at any topic.
    if (!hasValidCursor(request)) return pass(request, (response) => response);
    const isAll = request.topics.length === 0;
    const named = isAll
      ? [...node.controller.image.topics.byName.keys()].map((name) => ({ name }))
      : request.topics;
    const first = request.cursor?.topicName ?? '';
    const asked = named.filter(({ name }) => first <= name);
    const may = (name: string) =>
      isAll ? access.has('DESCRIBE', 'TOPIC', name) : access.may('DESCRIBE', 'TOPIC', name);
    const allowed = new Set(asked.map(({ name }) => name).filter(may));
    const denied = isAll ? [] : asked.filter(({ name }) => !allowed.has(name));
    const refusals = [...new Set(denied.map(({ name }) => name))].map((name) => ({
      errorCode,
      name,
      topicId: ZERO_UUID,
      isInternal: false,
      partitions: [],
    }));
    if (allowed.size === 0) return { kind: 'response', message: { topics: refusals } };
    const topics = asked.filter(({ name }) => allowed.has(name));
    const cursor = allowed.has(first) ? request.cursor : null;
    return pass({ ...request, topics, cursor }, (response) => ({
      ...response,
      topics: [
        ...refusals,
        ...(response.topics ?? []).map((topic) => ({ ...topic, ...topicRights(access, topic) })),
      ],
    }));
  },
);

const deleteTopics = guard(
  deleteTopicsRequest,
  deleteTopicsResponse,
  ({ access, request, node, pass }) => {
    if (access.hasCluster('DELETE')) return pass(request);
    const { image } = node.controller;
    const errorMessage = defaultErrorMessage(topicDenied);
    const denied: NonNullable<MessageInput<typeof deleteTopicsResponse>['responses']>[number][] =
      [];
    const mayDelete = (name: string | null, topicId = ZERO_UUID): boolean => {
      const known = name ?? topicById(image, topicId)?.name;
      // The handler reports unknown ids.
      if (known === undefined || access.may('DELETE', 'TOPIC', known)) return true;
      // A topic's name is only told to clients that may describe it.
      const shown = name ?? (access.has('DESCRIBE', 'TOPIC', known) ? known : null);
      denied.push({ name: shown, topicId, errorCode, errorMessage });
      return false;
    };
    const topicNames = request.topicNames.filter((name) => mayDelete(name));
    const topics = request.topics.filter(({ name, topicId }) => mayDelete(name, topicId));
    return pass({ ...request, topicNames, topics }, (response) => ({
      ...response,
      responses: [...(response.responses ?? []), ...denied],
    }));
  },
);

export const metadataGuards: readonly Guard[] = [metadata, describeTopicPartitions];
export const topicDeletionGuards: readonly Guard[] = [deleteTopics];
