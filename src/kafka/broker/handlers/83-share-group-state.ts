import { errorFieldsOf, type StateOperation } from '../../coordinator/share/share-state.ts';
import { route } from '../network/route.ts';
import type { ShareContext } from '../share/share-services.ts';
import { type StateRequest, type StateResponse, stateCalls } from '../share/state-calls.ts';

/**
 * InitializeShareGroupState (83), ReadShareGroupState (84), WriteShareGroupState (85), DeleteShareGroupState (86) and
 * ReadShareGroupStateSummary (87)
 *
 * The requests of other brokers to the share coordinator. The results have the order of the request.
 * Simplified: a write replaces a partition's state. Kafka merges it with the stored one.
 */
export const shareGroupStateRoutes = Object.entries(stateCalls).map(([operation, call]) =>
  route({
    request: call.request,
    response: call.response,
    handle: (context: ShareContext, request: object): Promise<object> =>
      handleState(context, operation as StateOperation, request as StateRequest),
    fail: (request: object, errorCode): object => failure(request as StateRequest, errorCode),
  }),
);

async function handleState(
  { node }: ShareContext,
  operation: StateOperation,
  { groupId, topics }: StateRequest,
): Promise<StateResponse> {
  const results = topics.map(async ({ topicId, partitions }) => {
    const states = partitions.map(async ({ partition, ...state }) => {
      const key = { groupId, topicId, partition };
      return {
        partition,
        ...(await node.share.coordinator.call(operation, key, state).catch(errorFieldsOf)),
      };
    });
    return { topicId, partitions: await Promise.all(states) };
  });
  return { results: await Promise.all(results) };
}

function failure({ topics }: StateRequest, errorCode: number): StateResponse {
  const results = topics.map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
  }));
  return { results };
}
