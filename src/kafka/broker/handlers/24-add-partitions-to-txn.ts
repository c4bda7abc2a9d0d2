import type { TopicPartition } from '../../coordinator/transaction/transaction.ts';
import { type ErrorCode, errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type AddPartitionsToTxnRequest,
  type AddPartitionsToTxnTopic,
  addPartitionsToTxnRequest,
  addPartitionsToTxnResponse,
} from '../../protocol/schemas/24-add-partitions-to-txn.ts';
import { hasPartition } from '../metadata/metadata-lookup.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * AddPartitionsToTxn (24), v0-5
 *
 * Tells the transaction coordinator to which partitions a transaction will write. The first partitions start the
 * transaction. If one partition does not exist, none is added.
 *
 * - v2: PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH.
 * - v4 (KIP-890): several transactions in one request, and `verifyOnly`. Only brokers use this version.
 */
export const addPartitionsToTxnRoute = route({
  request: addPartitionsToTxnRequest,
  response: addPartitionsToTxnResponse,
  handle: handleAddPartitionsToTxn,
});

type Transaction = AddPartitionsToTxnRequest['transactions'][number];
type TopicResults = NonNullable<
  MessageInput<typeof addPartitionsToTxnResponse>['resultsByTopicV3AndBelow']
>;

async function handleAddPartitionsToTxn(
  context: RequestContext,
  request: AddPartitionsToTxnRequest,
): Promise<MessageInput<typeof addPartitionsToTxnResponse>> {
  if (context.apiVersion < 4) {
    const transaction = {
      transactionalId: request.v3AndBelowTransactionalId,
      producerId: request.v3AndBelowProducerId,
      producerEpoch: request.v3AndBelowProducerEpoch,
      verifyOnly: false,
      topics: request.v3AndBelowTopics,
    };
    return { resultsByTopicV3AndBelow: await add(context, transaction) };
  }
  const adding = request.transactions.map(async (transaction) => ({
    transactionalId: transaction.transactionalId,
    topicResults: await add(context, transaction),
  }));
  return { resultsByTransaction: await Promise.all(adding) };
}

async function add(context: RequestContext, transaction: Transaction): Promise<TopicResults> {
  const { node, apiVersion } = context;
  const { image } = node.controller;
  const { topics } = transaction;
  const exists = ({ topic, partition }: TopicPartition) => hasPartition(image, topic, partition);
  const partitions = topics.flatMap(({ name, partitions: indexes }) =>
    indexes.map((partition) => ({ topic: name, partition })),
  );
  if (!partitions.every(exists)) {
    return resultsOf(topics, (each) =>
      exists(each) ? 'OPERATION_NOT_ATTEMPTED' : 'UNKNOWN_TOPIC_OR_PARTITION',
    );
  }
  if (transaction.verifyOnly) {
    return resultsOf(topics, node.transactions.verify(transaction));
  }
  const errorCode = await node.transactions.addPartitions(transaction, partitions);
  const isOld = apiVersion < 2 && errorCode === 'PRODUCER_FENCED';
  return resultsOf(topics, () => (isOld ? 'INVALID_PRODUCER_EPOCH' : errorCode));
}

function resultsOf(
  topics: readonly AddPartitionsToTxnTopic[],
  errorOf: (partition: TopicPartition) => ErrorCode,
): TopicResults {
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partition) => ({
      partitionIndex: partition,
      partitionErrorCode: errorCodeOf(errorOf({ topic: name, partition })),
    })),
  }));
}
