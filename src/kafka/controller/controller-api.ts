import type { Disposable } from '../../base/disposable.ts';
import {
  allocateProducerIds,
  registerController,
  unregisterBroker,
} from './brokers/node-decisions.ts';
import { registerBroker } from './brokers/register-broker.ts';
import { alterConfigs, incrementalAlterConfigs } from './configs/alter-configs.ts';
import type { Controller, ImageListener } from './controller.ts';
import {
  type ControllerContext,
  type ControllerResult,
  requireOneBatch,
} from './controller-context.ts';
import { updateFeatures } from './features/update-features.ts';
import { refuseInPreMigration } from './features/zk-migration.ts';
import { alterPartition } from './partitions/alter-partition.ts';
import { assignReplicasToDirs } from './partitions/assign-replicas.ts';
import { electLeaders } from './partitions/elect-leaders.ts';
import {
  alterPartitionReassignments,
  listPartitionReassignments,
} from './partitions/partition-reassignments.ts';
import type { QuorumController } from './quorum-controller.ts';
import { createAcls, deleteAcls } from './security/acls.ts';
import { alterClientQuotas } from './security/client-quotas.ts';
import { alterUserScramCredentials } from './security/scram-credentials.ts';
import { createPartitions } from './topics/create-partitions.ts';
import { createTopics } from './topics/create-topics.ts';
import { deleteTopics } from './topics/delete-topics.ts';

/** Returns this node's controller as a `Controller`. Each request is one decision. Responses wait for `afterCommit`. */
export function controllerApi(
  controller: QuorumController,
  afterCommit?: () => Promise<void>,
): Controller {
  const inAnyState =
    <Q, R>(decide: (ctx: ControllerContext, request: Q) => ControllerResult<R>) =>
    (request: Q): Promise<R> => {
      const committed = controller.decide((ctx) => decide(ctx, request));
      return afterCommit === undefined
        ? committed
        : committed.then(afterCommit).then(() => committed);
    };
  const decided = <Q, R>(decide: (ctx: ControllerContext, request: Q) => ControllerResult<R>) =>
    inAnyState((ctx: ControllerContext, request: Q) => {
      refuseInPreMigration(ctx.image);
      return decide(ctx, request);
    });
  const requested = <Q, R>(decide: (ctx: ControllerContext, request: Q) => ControllerResult<R>) =>
    decided((ctx: ControllerContext, request: Q) => bounded(decide(ctx, request)));
  return {
    createTopics: requested((ctx, request) =>
      createTopics(ctx, request, (overrides) => controller.describeTopicConfigs(overrides)),
    ),
    deleteTopics: requested(deleteTopics),
    createPartitions: requested(createPartitions),
    alterConfigs: requested(alterConfigs),
    incrementalAlterConfigs: requested(incrementalAlterConfigs),
    electLeaders: requested(electLeaders),
    alterPartitionReassignments: requested(alterPartitionReassignments),
    listPartitionReassignments: decided(({ image }, request) => ({
      records: [],
      response: listPartitionReassignments(image, request),
    })),
    alterClientQuotas: requested(alterClientQuotas),
    alterUserScramCredentials: requested(alterUserScramCredentials),
    createAcls: requested(createAcls),
    deleteAcls: requested(deleteAcls),
    alterPartition: decided(alterPartition),
    updateFeatures: decided(updateFeatures),
    registerBroker: inAnyState(registerBroker),
    heartbeat: (request) => controller.heartbeat(request),
    unregisterBroker: decided(unregisterBroker),
    allocateProducerIds: decided(allocateProducerIds),
    registerController: inAnyState(registerController),
    assignReplicasToDirs: decided(assignReplicasToDirs),
    get activeControllerId() {
      return controller.activeControllerId;
    },
    get image() {
      return controller.image;
    },
    onImage: (listener: ImageListener): Disposable => controller.onImage(listener),
  };
}

/** Throws ControllerError if a user's request needs more records than fit in one batch. */
function bounded<R>(result: ControllerResult<R>): ControllerResult<R> {
  requireOneBatch(result.records.length);
  return result;
}
