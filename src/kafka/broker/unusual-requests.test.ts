import { expect, test } from 'vitest';
import type { Message } from '../protocol/testing/sample-requests.ts';
import { AskedNode, apiNamed } from './testing/requests/generated/asked-node.ts';
import { virtualNode } from './testing/requests/generated/nodes.ts';
import { batch, produce } from './testing/requests/request-parts.ts';
import { askedProperties } from './testing/requests/request-table.ts';
import { showAnswer } from './testing/requests/show-answer.ts';

/** A request as `API vN`, with `controller` in front if it goes there. */
type Request = readonly [target: string, message: Message];

const orders = (...indexes: number[]) => [{ name: 'orders', partitions: indexes.map((partitionIndex) => ({ partitionIndex })) }];
const group = { groupId: 'g' };
const describeGroup: Request = ['DescribeGroups v5', { groups: ['g'] }];
const join: Request = ['JoinGroup v5', { ...group, groupInstanceId: 'i', sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: 'consumer', protocols: [{ name: 'range' }] }];
const leave: Request = ['LeaveGroup v3', { ...group, members: [{ groupInstanceId: 'i' }] }];
const user = { entityType: 'user', entityName: 'alice' };
const rate = { key: 'producer_byte_rate', value: 5 };
const quotas = (...entries: Message[]): Request => ['AlterClientQuotas v1', { entries }];
const acl = { resourceType: 2, resourceName: 'orders', principal: 'User:a', host: '*', operation: 3, permissionType: 3 };
const anyAcl = { resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1 };
const alter = (resourceName: string, config: Message, resourceType = 2): Message => ({
  resources: [{ resourceType, resourceName, configs: [config] }],
});
const describeConfig = (name: string): Request => ['DescribeConfigs v4', { resources: [{ resourceType: 2, resourceName: 'orders', configurationKeys: [name] }] }];
const marker = (producerId: number, producerEpoch: number): Request => ['WriteTxnMarkers v1', { markers: [{ producerId, producerEpoch, topics: [{ name: 'orders', partitionIndexes: [0] }] }] }];
const listOffsets = (partition: Message, all: Message = {}): Request => ['ListOffsets v7', { replicaId: -1, topics: [{ name: 'orders', partitions: [{ timestamp: -1, ...partition }] }], ...all }];
const endOfEpoch = (partition: Message): Request => ['OffsetForLeaderEpoch v4', { topics: [{ topic: 'orders', partitions: [partition] }] }];
const init: Request = ['InitProducerId v4', { transactionalId: 'tx', transactionTimeoutMs: 60_000 }];
const producer = { transactionalId: 'tx', producerId: 0, producerEpoch: 0 };
const listeners = [{ name: 'X', host: 'localhost', port: 29093, securityProtocol: 9 }];

/**
 * Each case has a pattern and requests. The broker's response to the last request must match the pattern.
 * The patterns follow Apache Kafka 3.8.0, except where `deliberate-differences.ts` lists a difference.
 */
const cases: Readonly<Record<string, readonly [RegExp, ...Request[]]>> = {
  'a commit of unknown partitions creates no group': [/"Dead"/, ['OffsetCommit v8', { ...group, topics: orders(9) }], describeGroup],
  'an empty group takes a commit without a generation from any member': [/partitions: \[\{\}\]/, join, leave, ['OffsetCommit v8', { ...group, memberId: 'gone', topics: orders(0) }]],
  'OffsetCommit v0 fails as a whole': [/partitionIndex: 9, errorCode: UNSUPPORTED_VERSION/, ['OffsetCommit v0', { ...group, topics: orders(0, 9) }]],
  'OffsetDelete finds an unknown partition before the subscription': [/UNKNOWN_TOPIC_OR_PARTITION/, join, ['OffsetDelete v0', { ...group, topics: orders(9) }]],
  'OffsetDelete of unknown partitions keeps an empty group': [/"Empty"/, join, leave, ['OffsetDelete v0', { ...group, topics: orders(9) }], describeGroup],
  'TxnOffsetCommit finds an unknown partition before the producer': [/partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR/, ['TxnOffsetCommit v3', { ...group, ...producer, topics: orders(0, 9) }]],
  'InitProducerId keeps the start time of the last transaction': [
    /"Empty".*transactionStartTimeMs: <now>/,
    init,
    ['AddOffsetsToTxn v3', { ...producer, ...group }],
    ['EndTxn v3', producer],
    init,
    ['DescribeTransactions v0', { transactionalIds: ['tx'] }],
  ],
  'a marker needs a producer': [/UNKNOWN_SERVER_ERROR/, marker(-1, 0)],
  'a marker needs an epoch': [/INVALID_PRODUCER_EPOCH/, marker(5, -9)],
  'Produce finds an unknown topic before wrong acks': [/UNKNOWN_TOPIC_OR_PARTITION/, ['Produce v9', produce('missing', batch(), { acks: 9 })]],
  'an empty partition ignores a negative fetch limit': [/^(?!.*errorCode).*lastStableOffset: 0/, ['Fetch v12', { maxBytes: -9, topics: [{ topic: 'orders', partitions: [{}] }] }]],
  'Fetch refuses a negative isolation level': [/UNKNOWN_SERVER_ERROR/, ['Fetch v12', { isolationLevel: -1, topics: [{ topic: 'orders', partitions: [{}] }] }]],
  'a full Fetch without partitions opens a session': [/sessionId/, ['Fetch v12', { sessionEpoch: 0 }]],
  'a refused transactional batch with acks=0 closes the connection': [/closes/, ['Produce v9', produce('orders', batch({ header: { attributes: 0x10, producerId: 5 } }), { acks: 0 })]],
  'a marker needs a coordinator epoch': [/TRANSACTION_COORDINATOR_FENCED/, ['WriteTxnMarkers v1', { markers: [{ coordinatorEpoch: -9, topics: [{ name: 'orders', partitionIndexes: [0] }] }] }]],
  'an unknown topic id has no authorized operations': [/UNKNOWN_TOPIC_ID, name: null, topicId: <id>\}/, ['Metadata v12', { includeTopicAuthorizedOperations: true, topics: [{ name: null, topicId: 'c3RyYW5nZXItaW5jYXJuQQ' }] }]],
  'an empty protocol name is null from JoinGroup v7 on': [/generationId: 1.*protocolName: null/, ['JoinGroup v7', { ...join[1], protocols: [{ name: '' }] }]],
  'ListOffsets fences epoch -2': [/FENCED_LEADER_EPOCH/, listOffsets({ currentLeaderEpoch: -2 })],
  'ListOffsets refuses an unknown isolation level': [/UNKNOWN_SERVER_ERROR/, listOffsets({}, { isolationLevel: 9 })],
  'OffsetForLeaderEpoch fences epoch -2': [/FENCED_LEADER_EPOCH/, endOfEpoch({ currentLeaderEpoch: -2 })],
  'epoch -9 ends where the first epoch begins': [/leaderEpoch: -9, endOffset: 0/, endOfEpoch({ leaderEpoch: -9 })],
  'a cursor must name a requested topic': [/INVALID_REQUEST/, ['DescribeTopicPartitions v0', { topics: [{ name: 'orders' }], cursor: { topicName: 'a' } }]],
  'a cursor into all topics may name any': [/^(?!.*errorCode).*"orders"/, ['DescribeTopicPartitions v0', { cursor: { topicName: 'a' } }]],
  'a repeated quota entity has one result': [/^\{entries: \[\{errorCode: INVALID_REQUEST(?!.*entity: .*entity: )/, quotas({ entity: [user], ops: [rate] }, { entity: [user], ops: [rate] })],
  'a repeated quota key is refused': [/INVALID_REQUEST/, quotas({ entity: [user], ops: [rate, rate] })],
  'a repeated entity type counts once': [/^\{entries: \[\{errorMessage: null, entity: \[\{[^{]*$/, quotas({ entity: [user, user], ops: [rate] })],
  'an unknown quota key can be removed': [/^(?!.*errorCode).*alice/, quotas({ entity: [user], ops: [{ key: 'x', remove: true }] })],
  'an ACL with ANY fails the whole request': [/^\{\}$/, ['CreateAcls v3', { creations: [acl, { ...acl, operation: 1 }] }], ['DescribeAcls v3', anyAcl]],
  'an ACL with UNKNOWN closes the connection': [/closes/, ['CreateAcls v3', { creations: [{ ...acl, operation: 0 }] }]],
  'a filter with UNKNOWN closes the connection': [/closes/, ['DeleteAcls v3', { filters: [{ ...anyAcl, operation: 0 }] }]],
  'a salted password is not empty': [/UNACCEPTABLE_CREDENTIAL/, ['AlterUserScramCredentials v0', { upsertions: [{ name: 'a', mechanism: 1, iterations: 4_096 }] }]],
  'a boolean config is shown as parsed': [/value: "false"/, ['AlterConfigs v2', alter('orders', { name: 'preallocate', value: ' False' })], describeConfig('preallocate')],
  'a double config is shown as parsed': [/value: "1.0"/, ['AlterConfigs v2', alter('orders', { name: 'min.cleanable.dirty.ratio', value: '1' })], describeConfig('min.cleanable.dirty.ratio')],
  'an empty policy cannot be appended': [/INVALID_CONFIG/, ['IncrementalAlterConfigs v1', alter('orders', { name: 'cleanup.policy', configOperation: 2, value: '' })]],
  'AlterConfigs checks the name of a topic': [/INVALID_TOPIC_EXCEPTION/, ['AlterConfigs v2', alter('a b', { name: 'preallocate', value: 'true' })]],
  'AlterConfigs checks values before it looks for the topic': [/INVALID_CONFIG/, ['AlterConfigs v2', alter('missing', { name: 'preallocate', value: 'x' })]],
  'a controller does not support an unknown resource type': [/UNSUPPORTED_VERSION/, ['controller AlterConfigs v2', alter('a', { name: 'a', value: 'a' }, 99)]],
  'an unknown resource type fails all of DescribeConfigs': [/INVALID_REQUEST.*INVALID_REQUEST/, ['DescribeConfigs v4', { resources: [{ resourceType: 4 }, { resourceType: 99 }] }]],
  'a controller needs a known security protocol': [/INVALID_REGISTRATION/, ['controller ControllerRegistration v0', { controllerId: 7, listeners }]],
};

const properties = (port: number, controllerPort: number) => ({
  ...askedProperties(port, controllerPort),
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
});

test.each(Object.entries(cases))('%s', async (_, [expected, ...requests]) => {
  let text = '';
  await virtualNode(properties, async (access) => {
    const node = new AskedNode(access);
    await node.ask('CreateTopics', { timeoutMs: 9_000, topics: [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }] });
    for (const keyType of [0, 1]) await node.ask('FindCoordinator', { keyType, coordinatorKeys: ['g'] });
    for (const [target, message] of requests) {
      // Coordinators load, and markers are written.
      for (let ms = 0; ms < 100; ms++) await access.pause();
      const [, isController, api = '', version] = /^(controller )?(\w+) v(\d+)$/.exec(target) ?? [];
      const reply = await node.send({ api, version: Number(version), listener: isController ? 'controller' : 'broker' }, message);
      const differing = { ...access, port: 29092, nowMs: access.nowMs() };
      text = typeof reply === 'string' ? reply : showAnswer(apiNamed(api).response, reply, differing);
    }
  });
  expect(text).toMatch(expected);
});
