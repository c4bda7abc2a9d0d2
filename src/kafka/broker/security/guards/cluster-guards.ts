import { clusterResourceName } from '../../../protocol/acls.ts';
import { fetchRequest } from '../../../protocol/schemas/01-fetch.ts';
import { saslHandshakeRequest } from '../../../protocol/schemas/17-sasl-handshake.ts';
import { apiVersionsRequest } from '../../../protocol/schemas/18-api-versions.ts';
import {
  writeTxnMarkersRequest,
  writeTxnMarkersResponse,
} from '../../../protocol/schemas/27-write-txn-markers.ts';
import { describeAclsRequest } from '../../../protocol/schemas/29-describe-acls.ts';
import { createAclsRequest } from '../../../protocol/schemas/30-create-acls.ts';
import { deleteAclsRequest } from '../../../protocol/schemas/31-delete-acls.ts';
import {
  describeLogDirsRequest,
  describeLogDirsResponse,
} from '../../../protocol/schemas/35-describe-log-dirs.ts';
import { saslAuthenticateRequest } from '../../../protocol/schemas/36-sasl-authenticate.ts';
import { electLeadersRequest } from '../../../protocol/schemas/43-elect-leaders.ts';
import { alterPartitionReassignmentsRequest } from '../../../protocol/schemas/45-alter-partition-reassignments.ts';
import { listPartitionReassignmentsRequest } from '../../../protocol/schemas/46-list-partition-reassignments.ts';
import { describeClientQuotasRequest } from '../../../protocol/schemas/48-describe-client-quotas.ts';
import { alterClientQuotasRequest } from '../../../protocol/schemas/49-alter-client-quotas.ts';
import { describeUserScramCredentialsRequest } from '../../../protocol/schemas/50-describe-user-scram-credentials.ts';
import { alterUserScramCredentialsRequest } from '../../../protocol/schemas/51-alter-user-scram-credentials.ts';
import { voteRequest } from '../../../protocol/schemas/52-vote.ts';
import { beginQuorumEpochRequest } from '../../../protocol/schemas/53-begin-quorum-epoch.ts';
import { endQuorumEpochRequest } from '../../../protocol/schemas/54-end-quorum-epoch.ts';
import { describeQuorumRequest } from '../../../protocol/schemas/55-describe-quorum.ts';
import { alterPartitionRequest } from '../../../protocol/schemas/56-alter-partition.ts';
import { updateFeaturesRequest } from '../../../protocol/schemas/57-update-features.ts';
import { envelopeRequest } from '../../../protocol/schemas/58-envelope.ts';
import { fetchSnapshotRequest } from '../../../protocol/schemas/59-fetch-snapshot.ts';
import {
  describeClusterRequest,
  describeClusterResponse,
} from '../../../protocol/schemas/60-describe-cluster.ts';
import { brokerRegistrationRequest } from '../../../protocol/schemas/62-broker-registration.ts';
import { brokerHeartbeatRequest } from '../../../protocol/schemas/63-broker-heartbeat.ts';
import { unregisterBrokerRequest } from '../../../protocol/schemas/64-unregister-broker.ts';
import { allocateProducerIdsRequest } from '../../../protocol/schemas/67-allocate-producer-ids.ts';
import { controllerRegistrationRequest } from '../../../protocol/schemas/70-controller-registration.ts';
import { assignReplicasToDirsRequest } from '../../../protocol/schemas/73-assign-replicas-to-dirs.ts';
import { listClientMetricsResourcesRequest } from '../../../protocol/schemas/74-list-client-metrics-resources.ts';
import { addRaftVoterRequest } from '../../../protocol/schemas/80-add-raft-voter.ts';
import { removeRaftVoterRequest } from '../../../protocol/schemas/81-remove-raft-voter.ts';
import { updateRaftVoterRequest } from '../../../protocol/schemas/82-update-raft-voter.ts';
import { authorizedOperations } from '../../metadata/authorized-operations.ts';
import type { Access } from '../access.ts';
import { cluster, clusterDenied, free, type Guard, guard } from '../guard.ts';

const describeCluster = guard(
  describeClusterRequest,
  describeClusterResponse,
  ({ access, request, pass }) =>
    pass(request, (response) => ({
      ...response,
      ...clusterRights(access, response.clusterAuthorizedOperations),
    })),
);

/** Replaces all rights for the cluster, as handlers return them, by those of the client. */
export function clusterRights(
  access: Access,
  all: number | undefined,
): { readonly clusterAuthorizedOperations?: number } {
  if (all === undefined || all === authorizedOperations.unknown) return {};
  if (!access.mayCluster('DESCRIBE')) return { clusterAuthorizedOperations: 0 };
  return { clusterAuthorizedOperations: access.operationsOf('CLUSTER', clusterResourceName) };
}

/** The APIs of brokers and controllers that need rights for the whole cluster, or none. */
export const nodeGuards: readonly Guard[] = [
  free(apiVersionsRequest),
  free(saslHandshakeRequest),
  free(saslAuthenticateRequest),
  cluster(describeAclsRequest, 'DESCRIBE'),
  cluster(createAclsRequest, 'ALTER'),
  cluster(deleteAclsRequest, 'ALTER'),
  cluster(electLeadersRequest, 'ALTER'),
  cluster(alterPartitionReassignmentsRequest, 'ALTER'),
  cluster(listPartitionReassignmentsRequest, 'DESCRIBE'),
  cluster(alterClientQuotasRequest, 'ALTER_CONFIGS'),
  cluster(alterUserScramCredentialsRequest, 'ALTER'),
  cluster(describeQuorumRequest, 'DESCRIBE'),
  cluster(updateFeaturesRequest, 'ALTER'),
  cluster(unregisterBrokerRequest, 'ALTER'),
  cluster(addRaftVoterRequest, 'ALTER'),
  cluster(removeRaftVoterRequest, 'ALTER'),
];

export const brokerClusterGuards: readonly Guard[] = [
  describeCluster,
  cluster(describeClientQuotasRequest, 'DESCRIBE_CONFIGS'),
  cluster(describeUserScramCredentialsRequest, 'DESCRIBE'),
  cluster(listClientMetricsResourcesRequest, 'DESCRIBE_CONFIGS'),
  guard(describeLogDirsRequest, describeLogDirsResponse, ({ access, request, refuse, pass }) =>
    access.mayCluster('DESCRIBE') ? pass(request) : refuse(clusterDenied),
  ),
  guard(writeTxnMarkersRequest, writeTxnMarkersResponse, ({ access, request, refuse, pass }) =>
    access.hasCluster('ALTER') || access.mayCluster('CLUSTER_ACTION')
      ? pass(request)
      : refuse(clusterDenied),
  ),
];

/** The APIs that nodes use among themselves. */
export const controllerClusterGuards: readonly Guard[] = [
  cluster(describeClusterRequest, 'ALTER'),
  ...[
    fetchRequest,
    envelopeRequest,
    voteRequest,
    beginQuorumEpochRequest,
    endQuorumEpochRequest,
    fetchSnapshotRequest,
    updateRaftVoterRequest,
    alterPartitionRequest,
    brokerRegistrationRequest,
    brokerHeartbeatRequest,
    allocateProducerIdsRequest,
    controllerRegistrationRequest,
    assignReplicasToDirsRequest,
  ].map((request) => cluster(request, 'CLUSTER_ACTION')),
];
