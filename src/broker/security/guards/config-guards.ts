import { configResourceTypes } from '../../../controller/image/metadata-image.ts';
import { defaultErrorMessage, errorCodeOf } from '../../../protocol/error-codes.ts';
import {
  describeConfigsRequest,
  describeConfigsResponse,
} from '../../../protocol/schemas/32-describe-configs.ts';
import {
  alterConfigsRequest,
  alterConfigsResponse,
} from '../../../protocol/schemas/33-alter-configs.ts';
import {
  incrementalAlterConfigsRequest,
  incrementalAlterConfigsResponse,
} from '../../../protocol/schemas/44-incremental-alter-configs.ts';
import type { Access } from '../access.ts';
import { clusterDenied, type Guard, guard, passAllowed, topicDenied } from '../guard.ts';

interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** Configs of topics need a right for the topic. All others need a right for the cluster. */
function splitResources<R extends ConfigResource>(
  access: Access,
  resources: readonly R[],
  operation: 'DESCRIBE_CONFIGS' | 'ALTER_CONFIGS',
) {
  const mayUse = ({ resourceType, resourceName }: R) =>
    resourceType === configResourceTypes.TOPIC
      ? access.may(operation, 'TOPIC', resourceName)
      : access.mayCluster(operation);
  const allowed = new Set(resources.filter(mayUse));
  return {
    allowed: resources.filter((each) => allowed.has(each)),
    denied: resources.filter((each) => !allowed.has(each)),
  };
}

function refusal({ resourceType, resourceName }: ConfigResource) {
  const error = resourceType === configResourceTypes.TOPIC ? topicDenied : clusterDenied;
  const errorCode = errorCodeOf(error);
  return { errorCode, errorMessage: defaultErrorMessage(error), resourceType, resourceName };
}

const describeConfigs = guard(describeConfigsRequest, describeConfigsResponse, (call) => {
  const { access, request } = call;
  const parts = splitResources(access, request.resources, 'DESCRIBE_CONFIGS');
  return passAllowed(call, parts, {
    narrow: (resources) => ({ ...request, resources }),
    add: (response, denied) => ({
      ...response,
      results: [...(response.results ?? []), ...denied.map(refusal)],
    }),
  });
});

const alterConfigs = guard(alterConfigsRequest, alterConfigsResponse, (call) => {
  const { access, request } = call;
  const parts = splitResources(access, request.resources, 'ALTER_CONFIGS');
  return passAllowed(call, parts, {
    narrow: (resources) => ({ ...request, resources }),
    add: (response, denied) => ({
      ...response,
      responses: [...(response.responses ?? []), ...denied.map(refusal)],
    }),
  });
});

const incrementalAlterConfigs = guard(
  incrementalAlterConfigsRequest,
  incrementalAlterConfigsResponse,
  (call) => {
    const { access, request } = call;
    const parts = splitResources(access, request.resources, 'ALTER_CONFIGS');
    return passAllowed(call, parts, {
      narrow: (resources) => ({ ...request, resources }),
      add: (response, denied) => ({
        ...response,
        responses: [...(response.responses ?? []), ...denied.map(refusal)],
      }),
    });
  },
);

export const configGuards: readonly Guard[] = [
  describeConfigs,
  alterConfigs,
  incrementalAlterConfigs,
];
