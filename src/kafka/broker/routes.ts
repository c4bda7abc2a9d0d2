import type { BrokerServices } from './broker-services.ts';
import type { ControllerServices } from './controller-services.ts';
import { produceRoute } from './handlers/00-produce.ts';
import { fetchRoute } from './handlers/01-fetch.ts';
import { fetchMetadataRoute } from './handlers/01-fetch-metadata.ts';
import { listOffsetsRoute } from './handlers/02-list-offsets.ts';
import { metadataRoute } from './handlers/03-metadata.ts';
import { offsetCommitRoute } from './handlers/08-offset-commit.ts';
import { offsetFetchRoute } from './handlers/09-offset-fetch.ts';
import { findCoordinatorRoute } from './handlers/10-find-coordinator.ts';
import { joinGroupRoute } from './handlers/11-join-group.ts';
import { heartbeatRoute } from './handlers/12-heartbeat.ts';
import { leaveGroupRoute } from './handlers/13-leave-group.ts';
import { syncGroupRoute } from './handlers/14-sync-group.ts';
import { describeGroupsRoute } from './handlers/15-describe-groups.ts';
import { listGroupsRoute } from './handlers/16-list-groups.ts';
import { saslHandshakeRoute } from './handlers/17-sasl-handshake.ts';
import { apiVersionsRoute } from './handlers/18-api-versions.ts';
import { createTopicsRoute } from './handlers/19-create-topics.ts';
import { deleteTopicsRoute } from './handlers/20-delete-topics.ts';
import { deleteRecordsRoute } from './handlers/21-delete-records.ts';
import { initProducerIdRoute } from './handlers/22-init-producer-id.ts';
import { offsetForLeaderEpochRoute } from './handlers/23-offset-for-leader-epoch.ts';
import { addPartitionsToTxnRoute } from './handlers/24-add-partitions-to-txn.ts';
import { addOffsetsToTxnRoute } from './handlers/25-add-offsets-to-txn.ts';
import { endTxnRoute } from './handlers/26-end-txn.ts';
import { writeTxnMarkersRoute } from './handlers/27-write-txn-markers.ts';
import { txnOffsetCommitRoute } from './handlers/28-txn-offset-commit.ts';
import { describeAclsRoute } from './handlers/29-describe-acls.ts';
import { createAclsRoute } from './handlers/30-create-acls.ts';
import { deleteAclsRoute } from './handlers/31-delete-acls.ts';
import { describeConfigsRoute } from './handlers/32-describe-configs.ts';
import { alterConfigsRoute } from './handlers/33-alter-configs.ts';
import { describeLogDirsRoute } from './handlers/35-describe-log-dirs.ts';
import { saslAuthenticateRoute } from './handlers/36-sasl-authenticate.ts';
import { createPartitionsRoute } from './handlers/37-create-partitions.ts';
import { deleteGroupsRoute } from './handlers/42-delete-groups.ts';
import { electLeadersRoute } from './handlers/43-elect-leaders.ts';
import { incrementalAlterConfigsRoute } from './handlers/44-incremental-alter-configs.ts';
import { alterPartitionReassignmentsRoute } from './handlers/45-alter-partition-reassignments.ts';
import { listPartitionReassignmentsRoute } from './handlers/46-list-partition-reassignments.ts';
import { offsetDeleteRoute } from './handlers/47-offset-delete.ts';
import { describeClientQuotasRoute } from './handlers/48-describe-client-quotas.ts';
import { alterClientQuotasRoute } from './handlers/49-alter-client-quotas.ts';
import { describeUserScramCredentialsRoute } from './handlers/50-describe-user-scram-credentials.ts';
import { alterUserScramCredentialsRoute } from './handlers/51-alter-user-scram-credentials.ts';
import { voteRoute } from './handlers/52-vote.ts';
import { beginQuorumEpochRoute } from './handlers/53-begin-quorum-epoch.ts';
import { endQuorumEpochRoute } from './handlers/54-end-quorum-epoch.ts';
import { describeQuorumRoute } from './handlers/55-describe-quorum.ts';
import { alterPartitionRoute } from './handlers/56-alter-partition.ts';
import { updateFeaturesRoute } from './handlers/57-update-features.ts';
import { envelopeRoute } from './handlers/58-envelope.ts';
import { fetchSnapshotRoute } from './handlers/59-fetch-snapshot.ts';
import { describeClusterRoute } from './handlers/60-describe-cluster.ts';
import { describeProducersRoute } from './handlers/61-describe-producers.ts';
import { brokerRegistrationRoute } from './handlers/62-broker-registration.ts';
import { brokerHeartbeatRoute } from './handlers/63-broker-heartbeat.ts';
import { unregisterBrokerRoute } from './handlers/64-unregister-broker.ts';
import { describeTransactionsRoute } from './handlers/65-describe-transactions.ts';
import { listTransactionsRoute } from './handlers/66-list-transactions.ts';
import { allocateProducerIdsRoute } from './handlers/67-allocate-producer-ids.ts';
import { consumerGroupHeartbeatRoute } from './handlers/68-consumer-group-heartbeat.ts';
import { consumerGroupDescribeRoute } from './handlers/69-consumer-group-describe.ts';
import { controllerRegistrationRoute } from './handlers/70-controller-registration.ts';
import { assignReplicasToDirsRoute } from './handlers/73-assign-replicas-to-dirs.ts';
import { listClientMetricsResourcesRoute } from './handlers/74-list-client-metrics-resources.ts';
import { describeTopicPartitionsRoute } from './handlers/75-describe-topic-partitions.ts';
import { addRaftVoterRoute } from './handlers/80-add-raft-voter.ts';
import { removeRaftVoterRoute } from './handlers/81-remove-raft-voter.ts';
import { updateRaftVoterRoute } from './handlers/82-update-raft-voter.ts';
import type { Route } from './network/route.ts';

/** The APIs of both brokers and controllers. */
const nodeRoutes: readonly Route[] = [
  saslHandshakeRoute,
  apiVersionsRoute,
  createTopicsRoute,
  deleteTopicsRoute,
  describeAclsRoute,
  createAclsRoute,
  deleteAclsRoute,
  describeConfigsRoute,
  alterConfigsRoute,
  saslAuthenticateRoute,
  createPartitionsRoute,
  electLeadersRoute,
  incrementalAlterConfigsRoute,
  alterPartitionReassignmentsRoute,
  listPartitionReassignmentsRoute,
  alterClientQuotasRoute,
  alterUserScramCredentialsRoute,
  describeQuorumRoute,
  updateFeaturesRoute,
  describeClusterRoute,
  unregisterBrokerRoute,
  addRaftVoterRoute,
  removeRaftVoterRoute,
];

/** The APIs of every broker. */
export const brokerRoutes: readonly Route<BrokerServices>[] = [
  ...nodeRoutes,
  produceRoute,
  fetchRoute,
  listOffsetsRoute,
  metadataRoute,
  offsetCommitRoute,
  offsetFetchRoute,
  findCoordinatorRoute,
  joinGroupRoute,
  heartbeatRoute,
  leaveGroupRoute,
  syncGroupRoute,
  describeGroupsRoute,
  listGroupsRoute,
  deleteRecordsRoute,
  initProducerIdRoute,
  offsetForLeaderEpochRoute,
  addPartitionsToTxnRoute,
  addOffsetsToTxnRoute,
  endTxnRoute,
  writeTxnMarkersRoute,
  txnOffsetCommitRoute,
  describeLogDirsRoute,
  deleteGroupsRoute,
  offsetDeleteRoute,
  describeClientQuotasRoute,
  describeUserScramCredentialsRoute,
  describeProducersRoute,
  describeTransactionsRoute,
  listTransactionsRoute,
  listClientMetricsResourcesRoute,
  describeTopicPartitionsRoute,
];

/** The APIs of a broker with `consumer` in `group.coordinator.rebalance.protocols` (KIP-848). */
export const consumerGroupRoutes: readonly Route<BrokerServices>[] = [
  consumerGroupHeartbeatRoute,
  consumerGroupDescribeRoute,
];

/** The requests of brokers to the controller. In ZooKeeper mode they come in on the broker's own listener. */
export const brokerToControllerRoutes: readonly Route<ControllerServices>[] = [
  envelopeRoute,
  alterPartitionRoute,
  brokerRegistrationRoute,
  brokerHeartbeatRoute,
  allocateProducerIdsRoute,
];

/** The APIs that a broker in ZooKeeper mode does not have. */
export const kraftOnlyRoutes: readonly Route<BrokerServices>[] = [
  describeQuorumRoute,
  unregisterBrokerRoute,
  updateFeaturesRoute,
  addRaftVoterRoute,
  removeRaftVoterRoute,
  listClientMetricsResourcesRoute,
];

/** The APIs of a controller. Administrators may use them too (KIP-919). */
export const controllerRoutes: readonly Route<ControllerServices>[] = [
  ...nodeRoutes,
  ...brokerToControllerRoutes,
  fetchMetadataRoute,
  voteRoute,
  beginQuorumEpochRoute,
  endQuorumEpochRoute,
  fetchSnapshotRoute,
  updateRaftVoterRoute,
  controllerRegistrationRoute,
  assignReplicasToDirsRoute,
];
