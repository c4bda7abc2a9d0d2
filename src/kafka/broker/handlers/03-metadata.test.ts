import { expect, test } from 'vitest';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import { ZERO_UUID } from '../../protocol/uuid.ts';
import type { RequestContext } from '../network/request-context.ts';
import { labTopic, replicaLab } from '../testing/replication/replica-lab.ts';
import { metadataRoute } from './03-metadata.ts';

test('a new topic is unknown until the broker has created its logs, because it would refuse records', async () => {
  const it = replicaLab();
  await it.start(1);
  const ask = async () => {
    const context = {
      apiVersion: 12,
      client: { listenerName: 'PLAINTEXT' },
      node: { replicas: it.replicas(1), controller: it, nodeId: 1, clusterId: 'c', config: {} },
    } as unknown as RequestContext;
    const request = {
      topics: [{ name: labTopic, topicId: ZERO_UUID }],
      allowAutoTopicCreation: false,
      includeClusterAuthorizedOperations: false,
      includeTopicAuthorizedOperations: false,
    };
    return await metadataRoute.handle(context, request);
  };
  const creating = it.createPartition([1]);
  const code = errorCodeOf('UNKNOWN_TOPIC_OR_PARTITION');
  expect(await ask()).toMatchObject({ message: { topics: [{ errorCode: code }] } });
  await creating;
  expect(await ask()).toMatchObject({ message: { topics: [{ errorCode: 0 }] } });
});
