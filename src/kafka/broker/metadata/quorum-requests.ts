import { ControllerError, type RequestOrigin } from '../../controller/controller.ts';
import type {
  DescribeQuorumRequest,
  DescribeQuorumResponse,
} from '../../protocol/schemas/55-describe-quorum.ts';
import type {
  AddRaftVoterRequest,
  AddRaftVoterResponse,
} from '../../protocol/schemas/80-add-raft-voter.ts';
import type {
  RemoveRaftVoterRequest,
  RemoveRaftVoterResponse,
} from '../../protocol/schemas/81-remove-raft-voter.ts';
import type { RaftNode } from './raft-node.ts';

/** Requests of administrators to the metadata quorum. Only the leader can handle them. */
export interface QuorumRequests {
  /** Whether the voters are in the metadata log and can be changed (KIP-853). */
  readonly hasLoggedVoters: boolean;
  describe(request: DescribeQuorumRequest, origin?: RequestOrigin): Promise<DescribeQuorumResponse>;
  /** Resolves when the new voter is committed to the log or was refused (KIP-853). */
  addVoter(request: AddRaftVoterRequest, origin?: RequestOrigin): Promise<AddRaftVoterResponse>;
  removeVoter(
    request: RemoveRaftVoterRequest,
    origin?: RequestOrigin,
  ): Promise<RemoveRaftVoterResponse>;
}

/** Sends requests to this node's own replica, whether or not it is the leader. */
export function localQuorumRequests({ quorum, describe, apis }: RaftNode): QuorumRequests {
  return {
    get hasLoggedVoters() {
      return quorum.kraftVersion === 1;
    },
    describe: (request) => Promise.resolve(describe(request)),
    addVoter: (request) => apis.addVoter(request),
    removeVoter: (request) => apis.removeVoter(request),
  };
}

/** Sends requests to this node's own replica. Rejects with ControllerError NOT_CONTROLLER if it is not the leader. */
export function leaderQuorumRequests(raft: RaftNode): QuorumRequests {
  const local = localQuorumRequests(raft);
  const leading = <T>(answer: () => Promise<T>): Promise<T> => {
    if (raft.quorum.role.kind === 'leader') return answer();
    const message = 'This node does not lead the metadata quorum.';
    return Promise.reject(new ControllerError('NOT_CONTROLLER', message));
  };
  return {
    get hasLoggedVoters() {
      return local.hasLoggedVoters;
    },
    describe: (request) => leading(() => local.describe(request)),
    addVoter: (request) => leading(() => local.addVoter(request)),
    removeVoter: (request) => leading(() => local.removeVoter(request)),
  };
}

const refuse = () =>
  Promise.reject(new ControllerError('UNSUPPORTED_VERSION', 'This cluster uses ZooKeeper.'));

/** A cluster in ZooKeeper mode has no metadata quorum. */
export const noQuorumRequests: QuorumRequests = {
  hasLoggedVoters: false,
  describe: refuse,
  addVoter: refuse,
  removeVoter: refuse,
};
