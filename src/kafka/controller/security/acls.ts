import {
  type Acl,
  type AclFilter,
  aclOperations,
  clusterResourceName,
  matchesAcl,
  nameOfCode,
  patternTypes,
  permissionTypes,
  resourceTypes,
} from '../../protocol/acls.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import type {
  DescribeAclsRequest,
  DescribeAclsResponse,
} from '../../protocol/schemas/29-describe-acls.ts';
import type {
  AclCreation,
  CreateAclsRequest,
  CreateAclsResponse,
} from '../../protocol/schemas/30-create-acls.ts';
import type {
  DeleteAclsRequest,
  DeleteAclsResponse,
} from '../../protocol/schemas/31-delete-acls.ts';
import { newUuid } from '../../protocol/uuid.ts';
import {
  type ApiError,
  apiError,
  type ControllerContext,
  type ControllerResult,
  noError,
} from '../controller-context.ts';
import type { MetadataImage } from '../image/metadata-image.ts';
import type { MetadataRecordInput } from '../image/metadata-record.ts';

/** Handles CreateAcls (30): writes the ACLs to the metadata log. An ACL that exists already is not written again. */
export function createAcls(
  { image, random }: ControllerContext,
  { creations }: CreateAclsRequest,
): ControllerResult<CreateAclsResponse> {
  const existing = new Set([...image.acls.values()].map(keyOf));
  const records: MetadataRecordInput[] = [];
  const results = creations.map((creation) => {
    const { errorCode, message: errorMessage } = problemOf(creation) ?? noError;
    if (errorCode !== 'NONE') return { errorCode: errorCodeOf(errorCode), errorMessage };
    const { resourcePatternType: patternType, ...rest } = creation;
    const acl = { ...rest, patternType };
    if (!existing.has(keyOf(acl))) {
      existing.add(keyOf(acl));
      const message = { ...acl, id: newUuid(random) };
      records.push({ kind: 'AccessControlEntryRecord', version: 0, message });
    }
    return { errorCode: 0, errorMessage: '' };
  });
  return { records, response: { throttleTimeMs: 0, results } };
}

/** Handles DeleteAcls (31): deletes all ACLs that match a filter. */
export function deleteAcls(
  { image }: ControllerContext,
  { filters }: DeleteAclsRequest,
): ControllerResult<DeleteAclsResponse> {
  const ids = new Set<string>();
  const filterResults = filters.map((asked) => {
    const filter = filterOf(asked);
    const problem = filterProblem(filter);
    if (problem !== undefined) {
      const { errorCode, message: errorMessage } = problem;
      return { errorCode: errorCodeOf(errorCode), errorMessage, matchingAcls: [] };
    }
    const matching = [...image.acls.values()].filter((acl) => matchesAcl(filter, acl));
    for (const { id } of matching) ids.add(id);
    const matchingAcls = matching.map(({ id: _, ...acl }) => ({
      errorCode: 0,
      errorMessage: null,
      ...acl,
    }));
    return { errorCode: 0, errorMessage: null, matchingAcls };
  });
  const records = [...ids].map((id): MetadataRecordInput => {
    return { kind: 'RemoveAccessControlEntryRecord', version: 0, message: { id } };
  });
  return { records, response: { throttleTimeMs: 0, filterResults } };
}

/** Handles DescribeAcls (29). Returns the ACLs by resource pattern. */
export function describeAcls(
  { acls }: MetadataImage,
  request: DescribeAclsRequest,
): DescribeAclsResponse {
  const filter = filterOf(request);
  const resources = new Map<string, DescribeAclsResponse['resources'][number]>();
  for (const acl of acls.values()) {
    if (!matchesAcl(filter, acl)) continue;
    const { resourceType, resourceName, patternType, ...entry } = acl;
    const key = `${resourceType}:${patternType}:${resourceName}`;
    const known = resources.get(key)?.acls ?? [];
    const { principal, host, operation, permissionType } = entry;
    const own = [...known, { principal, host, operation, permissionType }];
    resources.set(key, { resourceType, resourceName, patternType, acls: own });
  }
  return { throttleTimeMs: 0, errorCode: 0, errorMessage: '', resources: [...resources.values()] };
}

function filterOf(asked: DescribeAclsRequest | DeleteAclsRequest['filters'][number]): AclFilter {
  return {
    resourceType: asked.resourceTypeFilter,
    resourceName: asked.resourceNameFilter,
    patternType: asked.patternTypeFilter,
    principal: asked.principalFilter,
    host: asked.hostFilter,
    operation: asked.operation,
    permissionType: asked.permissionType,
  };
}

function keyOf(acl: Acl): string {
  const { resourceType, patternType, operation, permissionType } = acl;
  const codes = [resourceType, patternType, operation, permissionType];
  return JSON.stringify([...codes, acl.resourceName, acl.principal, acl.host]);
}

function problemOf(creation: AclCreation): ApiError | undefined {
  const refuse = (message: string) => apiError('INVALID_REQUEST', message);
  const { resourceType, resourceName, resourcePatternType, operation, permissionType } = creation;
  if (resourceType === resourceTypes.CLUSTER && resourceName !== clusterResourceName) {
    return refuse(`The only valid name for the CLUSTER resource is ${clusterResourceName}`);
  }
  if (resourceName === '') return refuse('Invalid empty resource name');
  const type = nameOfCode(resourceTypes, resourceType);
  if (type === 'UNKNOWN' || type === 'ANY') return refuse(`Invalid resourceType ${type}`);
  const pattern = nameOfCode(patternTypes, resourcePatternType);
  if (pattern !== 'LITERAL' && pattern !== 'PREFIXED') {
    return refuse(`Invalid patternType ${pattern}`);
  }
  const wanted = nameOfCode(aclOperations, operation);
  if (wanted === 'UNKNOWN' || wanted === 'ANY') return refuse(`Invalid operation ${wanted}`);
  const permission = nameOfCode(permissionTypes, permissionType);
  if (permission !== 'ALLOW' && permission !== 'DENY') {
    return refuse(`Invalid permissionType ${permission}`);
  }
  if (creation.principal.includes(':')) return undefined;
  return refuse(
    `Could not parse principal from \`${creation.principal}\` (no colon is present separating the principal type from the principal name)`,
  );
}

function filterProblem(filter: AclFilter): ApiError | undefined {
  const isUnknownPattern =
    nameOfCode(resourceTypes, filter.resourceType) === 'UNKNOWN' ||
    nameOfCode(patternTypes, filter.patternType) === 'UNKNOWN';
  if (isUnknownPattern) return apiError('INVALID_REQUEST', 'Unknown patternFilter.');
  const isUnknownEntry =
    nameOfCode(aclOperations, filter.operation) === 'UNKNOWN' ||
    nameOfCode(permissionTypes, filter.permissionType) === 'UNKNOWN';
  return isUnknownEntry ? apiError('INVALID_REQUEST', 'Unknown entryFilter.') : undefined;
}
