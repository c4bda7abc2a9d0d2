import { AclAdmin } from '../client/admin/acl-admin.ts';
import type { Admin } from '../client/admin/admin.ts';
import { describeClientQuotas } from '../client/admin/quota-admin.ts';
import { describeScramCredentials } from '../client/admin/scram-admin.ts';
import type { Acl, User } from '../course/checks/kafka.ts';
import {
  aclOperations,
  nameOfCode,
  patternTypes,
  permissionTypes,
  resourceTypes,
} from '../protocol/acls.ts';

export async function readAcls(admin: Admin): Promise<readonly Acl[]> {
  const acls = await new AclAdmin(admin).describe({
    resourceType: resourceTypes.ANY,
    resourceName: null,
    patternType: patternTypes.ANY,
    principal: null,
    host: null,
    operation: aclOperations.ANY,
    permissionType: permissionTypes.ANY,
  });
  return acls.map((acl) => ({
    ...acl,
    resourceType: nameOfCode(resourceTypes, acl.resourceType),
    patternType: nameOfCode(patternTypes, acl.patternType),
    operation: nameOfCode(aclOperations, acl.operation),
    permissionType: nameOfCode(permissionTypes, acl.permissionType),
  }));
}

export async function readUser(admin: Admin, user: string): Promise<User> {
  const [scram] = await describeScramCredentials(admin, [user]);
  const [limits] = await describeClientQuotas(admin, { user });
  return {
    mechanisms: scram?.credentials.map(({ mechanism }) => mechanism) ?? [],
    quotas: Object.fromEntries(limits?.quotas ?? []),
  };
}
