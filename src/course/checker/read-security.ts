import { AclAdmin } from '../../kafka/client/admin/acl-admin.ts';
import type { Admin } from '../../kafka/client/admin/admin.ts';
import { describeClientQuotas } from '../../kafka/client/admin/quota-admin.ts';
import { describeScramCredentials } from '../../kafka/client/admin/scram-admin.ts';
import {
  aclOperations,
  nameOfCode,
  patternTypes,
  permissionTypes,
  resourceTypes,
} from '../../kafka/protocol/acls.ts';
import type { Acl, User } from '../model/checks/kafka.ts';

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
