/** The codes of ACLs in Kafka's protocol, with the names that its tools print. */
export const resourceTypes = {
  UNKNOWN: 0,
  ANY: 1,
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;

export const patternTypes = { UNKNOWN: 0, ANY: 1, MATCH: 2, LITERAL: 3, PREFIXED: 4 } as const;

export const aclOperations = {
  UNKNOWN: 0,
  ANY: 1,
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
} as const;

export const permissionTypes = { UNKNOWN: 0, ANY: 1, DENY: 2, ALLOW: 3 } as const;

export type ResourceTypeName = keyof typeof resourceTypes;
export type PatternTypeName = keyof typeof patternTypes;
export type AclOperationName = keyof typeof aclOperations;
export type PermissionTypeName = keyof typeof permissionTypes;

/** The name of the only resource of type CLUSTER. */
export const clusterResourceName = 'kafka-cluster';
/** A literal pattern with this name matches all resources, and this host matches all hosts. */
export const wildcard = '*';

/** An access control entry: what a principal may do, or may not do, with the resources of a pattern. */
export interface Acl {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  /** Such as `User:alice`, or `User:*` for all users. */
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** Selects ACLs. Null and the code for ANY match everything. */
export interface AclFilter {
  readonly resourceType: number;
  readonly resourceName: string | null;
  readonly patternType: number;
  readonly principal: string | null;
  readonly host: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

export function matchesAcl(filter: AclFilter, acl: Acl): boolean {
  return (
    isAny(filter.resourceType, acl.resourceType) &&
    isAny(filter.operation, acl.operation) &&
    isAny(filter.permissionType, acl.permissionType) &&
    (filter.principal === null || filter.principal === acl.principal) &&
    (filter.host === null || filter.host === acl.host) &&
    matchesPattern(filter, acl)
  );
}

const any = 1;

function isAny(wanted: number, code: number): boolean {
  return wanted === any || wanted === code;
}

/** MATCH selects all patterns that apply to a resource with the filter's name (KIP-290). */
function matchesPattern({ patternType, resourceName }: AclFilter, acl: Acl): boolean {
  const isMatch = patternType === patternTypes.MATCH;
  if (!isMatch && !isAny(patternType, acl.patternType)) return false;
  if (resourceName === null || resourceName === acl.resourceName) return true;
  if (!isMatch) return false;
  if (acl.patternType === patternTypes.LITERAL) return acl.resourceName === wildcard;
  return resourceName.startsWith(acl.resourceName);
}

/** Returns the name of a code in one of the tables above. */
export function nameOfCode<Name extends string>(
  table: Readonly<Record<Name, number>>,
  code: number,
): Name {
  const names = Object.keys(table) as Name[];
  return names.find((name) => table[name] === code) ?? ('UNKNOWN' as Name);
}
