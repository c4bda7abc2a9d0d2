import {
  assignReplicasToDirsRequest,
  assignReplicasToDirsResponse,
} from '../../protocol/schemas/73-assign-replicas-to-dirs.ts';
import { route } from '../network/route.ts';

/**
 * AssignReplicasToDirs (73), v0
 *
 * A broker tells the controller in which of its log directories its replicas are (KIP-858).
 */
export const assignReplicasToDirsRoute = route({
  request: assignReplicasToDirsRequest,
  response: assignReplicasToDirsResponse,
  handle: ({ node }, request) => node.controller.assignReplicasToDirs(request),
});
