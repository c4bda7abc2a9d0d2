import type { Disposable } from '../../base/disposable.ts';
import type { ErrorCode } from '../protocol/error-codes.ts';
import type {
  CreateTopicsRequest,
  CreateTopicsResponse,
} from '../protocol/schemas/19-create-topics.ts';
import type {
  DeleteTopicsRequest,
  DeleteTopicsResponse,
} from '../protocol/schemas/20-delete-topics.ts';
import type { CreateAclsRequest, CreateAclsResponse } from '../protocol/schemas/30-create-acls.ts';
import type { DeleteAclsRequest, DeleteAclsResponse } from '../protocol/schemas/31-delete-acls.ts';
import type {
  AlterConfigsRequest,
  AlterConfigsResponse,
} from '../protocol/schemas/33-alter-configs.ts';
import type {
  CreatePartitionsRequest,
  CreatePartitionsResponse,
} from '../protocol/schemas/37-create-partitions.ts';
import type {
  ElectLeadersRequest,
  ElectLeadersResponse,
} from '../protocol/schemas/43-elect-leaders.ts';
import type {
  IncrementalAlterConfigsRequest,
  IncrementalAlterConfigsResponse,
} from '../protocol/schemas/44-incremental-alter-configs.ts';
import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponse,
} from '../protocol/schemas/45-alter-partition-reassignments.ts';
import type {
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsResponse,
} from '../protocol/schemas/46-list-partition-reassignments.ts';
import type {
  AlterClientQuotasRequest,
  AlterClientQuotasResponse,
} from '../protocol/schemas/49-alter-client-quotas.ts';
import type {
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponse,
} from '../protocol/schemas/51-alter-user-scram-credentials.ts';
import type {
  AlterPartitionRequest,
  AlterPartitionResponse,
} from '../protocol/schemas/56-alter-partition.ts';
import type {
  UpdateFeaturesRequest,
  UpdateFeaturesResponse,
} from '../protocol/schemas/57-update-features.ts';
import type {
  BrokerRegistrationRequest,
  BrokerRegistrationResponse,
} from '../protocol/schemas/62-broker-registration.ts';
import type {
  BrokerHeartbeatRequest,
  BrokerHeartbeatResponse,
} from '../protocol/schemas/63-broker-heartbeat.ts';
import type {
  UnregisterBrokerRequest,
  UnregisterBrokerResponse,
} from '../protocol/schemas/64-unregister-broker.ts';
import type {
  AllocateProducerIdsRequest,
  AllocateProducerIdsResponse,
} from '../protocol/schemas/67-allocate-producer-ids.ts';
import type {
  ControllerRegistrationRequest,
  ControllerRegistrationResponse,
} from '../protocol/schemas/70-controller-registration.ts';
import type {
  AssignReplicasToDirsRequest,
  AssignReplicasToDirsResponse,
} from '../protocol/schemas/73-assign-replicas-to-dirs.ts';
import type { DefaultPrincipalData } from '../protocol/schemas/default-principal-data.ts';
import type { MetadataDelta } from './image/metadata-delta.ts';
import type { MetadataImage } from './image/metadata-image.ts';

/** The client that sent a request. A forwarded request carries it to the active controller (KIP-590). */
export interface RequestOrigin {
  readonly clientId: string;
  readonly correlationId: number;
  /** `clientHost` is `/` and the client's address. */
  readonly client: { readonly clientHost: string; readonly principal: DefaultPrincipalData };
}

/**
 * The active controller, as request handlers see it. Takes decoded requests. Returns the response when all records of
 * the decision are committed. Errors with a Kafka error code are in the response.
 * Rejects with ControllerError if there is no response, for example NOT_CONTROLLER. `origin` is the client of a
 * forwarded request; absent for requests of this node itself.
 */
export interface Controller {
  /** Creates topics. If one topic fails, the others are still created. */
  createTopics(request: CreateTopicsRequest, origin?: RequestOrigin): Promise<CreateTopicsResponse>;
  /** Deletes topics by name or id. The results are in the order of the request. */
  deleteTopics(request: DeleteTopicsRequest, origin?: RequestOrigin): Promise<DeleteTopicsResponse>;
  /** Replaces all overrides of a resource. Prefer `incrementalAlterConfigs`. */
  alterConfigs(request: AlterConfigsRequest, origin?: RequestOrigin): Promise<AlterConfigsResponse>;
  /** Adds partitions to topics. Partitions cannot be removed. */
  createPartitions(
    request: CreatePartitionsRequest,
    origin?: RequestOrigin,
  ): Promise<CreatePartitionsResponse>;
  /** Elects the preferred replica as leader (0), or any live replica if there is no leader (1, unclean). */
  electLeaders(request: ElectLeadersRequest, origin?: RequestOrigin): Promise<ElectLeadersResponse>;
  /** Sets, deletes, appends to or subtracts from single overrides (KIP-339). */
  incrementalAlterConfigs(
    request: IncrementalAlterConfigsRequest,
    origin?: RequestOrigin,
  ): Promise<IncrementalAlterConfigsResponse>;
  /** Starts or cancels partition reassignments (KIP-455). */
  alterPartitionReassignments(
    request: AlterPartitionReassignmentsRequest,
    origin?: RequestOrigin,
  ): Promise<AlterPartitionReassignmentsResponse>;
  /** Lists ongoing reassignments. */
  listPartitionReassignments(
    request: ListPartitionReassignmentsRequest,
    origin?: RequestOrigin,
  ): Promise<ListPartitionReassignmentsResponse>;
  /** Sets or removes quotas of users, client ids and IP addresses (KIP-546). */
  alterClientQuotas(
    request: AlterClientQuotasRequest,
    origin?: RequestOrigin,
  ): Promise<AlterClientQuotasResponse>;
  /** Sets or deletes SCRAM credentials of users (KIP-554). */
  alterUserScramCredentials(
    request: AlterUserScramCredentialsRequest,
    origin?: RequestOrigin,
  ): Promise<AlterUserScramCredentialsResponse>;
  /** Creates ACLs. If one is invalid, the others are still created. */
  createAcls(request: CreateAclsRequest, origin?: RequestOrigin): Promise<CreateAclsResponse>;
  /** Deletes the ACLs that match filters. */
  deleteAcls(request: DeleteAclsRequest, origin?: RequestOrigin): Promise<DeleteAclsResponse>;
  /** Changes the ISR of a partition on request of its leader (KIP-497). */
  alterPartition(request: AlterPartitionRequest): Promise<AlterPartitionResponse>;
  /** Changes finalized feature levels, such as metadata.version (KIP-584). */
  updateFeatures(
    request: UpdateFeaturesRequest,
    origin?: RequestOrigin,
  ): Promise<UpdateFeaturesResponse>;
  /** Registers a broker process. The broker epoch in the response is the offset of the registration record. */
  registerBroker(request: BrokerRegistrationRequest): Promise<BrokerRegistrationResponse>;
  /** Extends a broker's session. Unfences it when it has caught up. Fences it or lets it stop on request. */
  heartbeat(request: BrokerHeartbeatRequest): Promise<BrokerHeartbeatResponse>;
  /** Removes the registration of a broker. */
  unregisterBroker(
    request: UnregisterBrokerRequest,
    origin?: RequestOrigin,
  ): Promise<UnregisterBrokerResponse>;
  /** Assigns a block of 1,000 producer ids to a broker. */
  allocateProducerIds(request: AllocateProducerIdsRequest): Promise<AllocateProducerIdsResponse>;
  /** Registers a controller process (KIP-919). */
  registerController(
    request: ControllerRegistrationRequest,
  ): Promise<ControllerRegistrationResponse>;
  /** Stores in which log directories a broker keeps its replicas (KIP-858). */
  assignReplicasToDirs(request: AssignReplicasToDirsRequest): Promise<AssignReplicasToDirsResponse>;
  /** Node id of the active controller, as far as this node knows. */
  readonly activeControllerId: number | undefined;
  /** The committed image. It never contains uncommitted records. */
  readonly image: MetadataImage;
  /**
   * Calls the listener at once with the current image, and then after each commit. Dispose the result to stop. The
   * delta lists the changes, and `image` contains them.
   */
  onImage(listener: ImageListener): Disposable;
}

export type ImageListener = (image: MetadataImage, delta: MetadataDelta) => void;

/** The request gets no normal response. The handler returns this error code instead. */
export class ControllerError extends Error {
  override readonly name = 'ControllerError';
  readonly errorCode: ErrorCode;
  constructor(errorCode: ErrorCode, message: string) {
    super(message);
    this.errorCode = errorCode;
  }
}
