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
import { type Guard, guard, passAllowed } from '../guard.ts';

interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** Configs of a topic or group need a right for it. All others need a right for the cluster. */
const owners = new Map<number, 'TOPIC' | 'GROUP'>([
  [configResourceTypes.TOPIC, 'TOPIC'],
  [configResourceTypes.GROUP, 'GROUP'],
]);

function splitResources<R extends ConfigResource>(
  access: Access,
  resources: readonly R[],
  operation: 'DESCRIBE_CONFIGS' | 'ALTER_CONFIGS',
) {
  const mayUse = ({ resourceType, resourceName }: R) => {
    const owner = owners.get(resourceType);
    return owner ? access.may(operation, owner, resourceName) : access.mayCluster(operation);
  };
  const allowed = new Set(resources.filter(mayUse));
  return {
    allowed: resources.filter((each) => allowed.has(each)),
    denied: resources.filter((each) => !allowed.has(each)),
  };
}

function refusal({ resourceType, resourceName }: ConfigResource) {
  const error = `${owners.get(resourceType) ?? 'CLUSTER'}_AUTHORIZATION_FAILED` as const;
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
