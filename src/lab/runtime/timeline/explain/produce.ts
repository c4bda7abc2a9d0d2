import {
  type ProduceRequest,
  produceRequest,
  produceResponse,
} from '../../../../kafka/protocol/schemas/00-produce.ts';
import {
  alterPartitionRequest,
  alterPartitionResponse,
} from '../../../../kafka/protocol/schemas/56-alter-partition.ts';
import type { Fact } from '../arrow.ts';
import { offsetsOf } from './batches.ts';
import { type Context, type ExplainedApi, explain, listOf, topicName } from './explainer.ts';

export const produceApis: readonly ExplainedApi[] = [
  explain([produceRequest, produceResponse], {
    subject: ({ transactionalId }) => (transactionalId ? 'transactions' : 'writes'),
    request({ acks, topicData, transactionalId }) {
      const names = topicData.flatMap(({ name, partitionData }) =>
        partitionData.map(({ index }) => `${name}-${index}`),
      );
      const byAcks = (['produceAcksNone', 'produceAcksOne'] as const)[acks] ?? 'produceAcksAll';
      return {
        says: transactionalId ? 'produceInTransaction' : byAcks,
        label: `acks=${acks === -1 ? 'all' : acks}`,
        values: { partitions: listOf(names) },
        // They prove nothing yet, and tell the drawing which partition to show.
        facts: topicData.flatMap(({ name: topic, partitionData }) =>
          partitionData.map(({ index }): Fact => ({ kind: 'partition', topic, partition: index })),
        ),
      };
    },
    response({ responses }, request, context) {
      const stored = responses.flatMap(({ name: topic, partitionResponses }) =>
        partitionResponses.map(({ index, baseOffset }) => ({
          topic,
          partition: index,
          baseOffset,
        })),
      );
      const [first] = stored;
      if (first === undefined) return { says: 'responds' };
      const byAcks = request.acks === 1 ? 'storedOnLeader' : 'storedOnIsr';
      return {
        says: request.transactionalId ? 'storedInTransaction' : byAcks,
        label: `offset ${first.baseOffset}`,
        values: { partition: `${first.topic}-${first.partition}`, offset: first.baseOffset },
        facts: stored.flatMap((each) => factsOfAppend(each, request, context)),
      };
    },
  }),
  explain([alterPartitionRequest, alterPartitionResponse], {
    subject: () => 'writes',
    request({ topics: [topic] }, context) {
      const first = topic?.partitions[0];
      if (topic === undefined || first === undefined) return { says: 'requests' };
      const isr = listOf([...first.newIsr, ...first.newIsrWithEpochs.map((each) => each.brokerId)]);
      const partition = `${topicName(topic.topicName, topic.topicId, context)}-${first.partitionIndex}`;
      return { says: 'changeIsr', label: `ISR ${isr}`, values: { partition, isr } };
    },
    response: ({ topics }, _, context) => ({
      says: 'isrChanged',
      facts: topics.flatMap((each) => {
        const topic = topicName(each.topicName, each.topicId, context);
        return each.partitions.map(
          ({ partitionIndex: partition, isr }): Fact => ({
            kind: 'partition',
            topic,
            partition,
            isr,
          }),
        );
      }),
    }),
  }),
];

function factsOfAppend(
  { topic, partition, baseOffset }: { topic: string; partition: number; baseOffset: number },
  { acks, topicData, transactionalId }: ProduceRequest,
  { server }: Context,
): readonly Fact[] {
  const sent = topicData
    .find(({ name }) => name === topic)
    ?.partitionData.find(({ index }) => index === partition);
  const { first, next } = offsetsOf(sent?.records ?? null) ?? { first: 0, next: 1 };
  const endOffset = baseOffset + next - first;
  const log = { machine: server.machine, endOffset };
  const highWatermark = acks === -1 ? endOffset : undefined;
  const appended: Fact = { kind: 'partition', topic, partition, log, highWatermark };
  if (!transactionalId) return [appended];
  const written = {
    partition: `${topic}-${partition}`,
    offsets: [baseOffset, endOffset - 1],
  } as const;
  return [appended, { kind: 'transaction', transactionalId, state: 'open', ...written }];
}
