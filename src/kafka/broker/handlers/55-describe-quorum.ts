import {
  describeQuorumRequest,
  describeQuorumResponse,
} from '../../protocol/schemas/55-describe-quorum.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * DescribeQuorum (55), v0-2
 *
 * Returns the state of the metadata quorum (KIP-595). `kafka-metadata-quorum.sh` uses this API. A broker forwards the
 * request to the leader, because only the leader knows the state of the other replicas.
 *
 * - v1: time of the last fetch (KIP-836). v2 (KIP-853): directory ids and listeners of the voters.
 */
export const describeQuorumRoute = route({
  request: describeQuorumRequest,
  response: describeQuorumResponse,
  async handle(context: NodeRequestContext, request) {
    const { nodes, ...described } = await context.node.quorum.describe(request, context);
    return context.apiVersion < 2 ? described : { ...described, nodes };
  },
});
