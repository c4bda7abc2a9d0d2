import type { RequestTable } from './ask-requests.ts';

const salt = Uint8Array.of(1, 2, 3, 4);
const saltedPassword = new Uint8Array(32).fill(7);
const credential = (more = {}) => ({ name: 'alice', mechanism: 1, iterations: 4096, salt, saltedPassword, ...more });
const upsert = (...upsertions: readonly object[]) => ({ deletions: [], upsertions });
const remove = (...deletions: readonly object[]) => ({ deletions, upsertions: [] });

/** Requests about users and their credentials, on a listener without SASL. */
export const credentialRequests: RequestTable = {
  SaslHandshake: { 'on a listener without SASL': () => ({ mechanism: 'PLAIN' }) },
  SaslAuthenticate: { 'on a listener without SASL': () => ({ authBytes: salt }) },
  AlterUserScramCredentials: {
    'a new credential': () => upsert(credential()),
    'two mechanisms of a user': () => upsert(credential(), credential({ mechanism: 2 })),
    'another mechanism': () => upsert(credential({ mechanism: 2, iterations: 8192 })),
    'too few iterations': () => upsert(credential({ iterations: 4095 })),
    'too many iterations': () => upsert(credential({ iterations: 16_385 })),
    'unknown mechanism': () => upsert(credential({ mechanism: 3 })),
    'no name': () => upsert(credential({ name: '' })),
    'delete and set': () => ({ deletions: [{ name: 'alice', mechanism: 1 }], upsertions: [credential()] }),
    'delete an unknown user': () => remove({ name: 'nobody', mechanism: 1 }),
    'delete an unknown mechanism': () => remove({ name: 'alice', mechanism: 9 }),
    'delete twice': () => remove({ name: 'alice', mechanism: 1 }, { name: 'alice', mechanism: 1 }),
    nothing: () => ({ deletions: [], upsertions: [] }),
  },
};

/** The requests that only brokers answer. */
export const brokerCredentialRequests: RequestTable = {
  DescribeUserScramCredentials: {
    'all users': () => ({ users: null }),
    'an empty list': () => ({ users: [] }),
    'one user': () => ({ users: [{ name: 'alice' }] }),
    'unknown user': () => ({ users: [{ name: 'nobody' }] }),
    'a user twice': () => ({ users: [{ name: 'alice' }, { name: 'alice' }] }),
  },
};

const acl = (more = {}) => ({ resourceType: 2, resourceName: 'orders', resourcePatternType: 3, principal: 'User:alice', host: '*', operation: 3, permissionType: 3, ...more });
const create = (...creations: readonly object[]) => ({ creations });
const filter = (more = {}) => ({ resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1, ...more });

/** Requests about ACLs. A cluster without an authorizer refuses them all. */
export const aclRequests: RequestTable = {
  CreateAcls: {
    'an ACL': () => create(acl()),
    'an ACL twice': () => create(acl(), acl()),
    'a prefix and a denial': (sent) => (sent.version === 0 ? undefined : create(acl({ resourcePatternType: 4, resourceName: 'or' }), acl({ permissionType: 2, operation: 4 }))),
    'all operations on the cluster': () => create(acl({ resourceType: 4, resourceName: 'kafka-cluster', operation: 2 })),
    'another cluster': () => create(acl({ resourceType: 4, resourceName: 'orders' })),
    'no name': () => create(acl({ resourceName: '' })),
    'any type': () => create(acl({ resourceType: 1 })),
    'any operation': () => create(acl({ operation: 1 })),
    'any permission': () => create(acl({ permissionType: 1 })),
    'a principal without a type': () => create(acl({ principal: 'alice' })),
  },
  DescribeAcls: {
    all: () => filter(),
    'a topic': () => filter({ resourceTypeFilter: 2, resourceNameFilter: 'orders', patternTypeFilter: 3 }),
    'all that apply to a topic': () => filter({ resourceTypeFilter: 2, resourceNameFilter: 'orders', patternTypeFilter: 2 }),
    'a principal': () => filter({ principalFilter: 'User:alice' }),
    'an unknown principal': () => filter({ principalFilter: 'User:nobody' }),
  },
  DeleteAcls: {
    'an ACL': () => ({ filters: [filter({ resourceNameFilter: 'orders', operation: 3 })] }),
    'no match': () => ({ filters: [filter({ principalFilter: 'User:nobody' })] }),
    'an unknown operation': () => ({ filters: [filter({ operation: 99 })] }),
  },
};

const quota = (more = {}) => ({ entity: [{ entityType: 'user', entityName: 'alice' }], ops: [{ key: 'producer_byte_rate', value: 1e9, remove: false }], ...more });
const setQuota = (...entries: readonly object[]) => ({ entries, validateOnly: false });
const operation = (key: string, value: number, isRemoval = false) => ({ ops: [{ key, value, remove: isRemoval }] });
const component = (entityType: string, matchType: number, match: string | null) => ({ entityType, matchType, match });

export const quotaRequests: RequestTable = {
  AlterClientQuotas: {
    'a user': () => setQuota(quota()),
    'a client of a user': () =>
      setQuota(
        quota({
          entity: [
            { entityType: 'user', entityName: 'alice' },
            { entityType: 'client-id', entityName: 'shop' },
          ],
        }),
      ),
    'the default client': () => setQuota(quota({ entity: [{ entityType: 'client-id', entityName: null }], ...operation('consumer_byte_rate', 1e9) })),
    'only validated': () => ({ ...setQuota(quota(operation('consumer_byte_rate', 1e9))), validateOnly: true }),
    'no entity': () => setQuota(quota({ entity: [] })),
    'unknown entity type': () => setQuota(quota({ entity: [{ entityType: 'team', entityName: 'a' }] })),
    'unknown key': () => setQuota(quota(operation('speed', 1))),
    'a quota of 0': () => setQuota(quota(operation('producer_byte_rate', 0))),
    'half a byte': () => setQuota(quota(operation('producer_byte_rate', 0.5))),
    'remove what is not there': () => setQuota(quota(operation('request_percentage', 0, true))),
  },
};

/** The requests that only brokers answer. */
export const brokerQuotaRequests: RequestTable = {
  DescribeClientQuotas: {
    'a user, strict': () => ({ components: [component('user', 0, 'alice')], strict: true }),
    'the default client': () => ({ components: [component('client-id', 1, null)], strict: true }),
    'an unknown user': () => ({ components: [component('user', 0, 'nobody')], strict: false }),
    'a type twice': () => ({ components: [component('user', 0, 'alice'), component('user', 2, null)], strict: false }),
    'unknown entity type': () => ({ components: [component('team', 0, 'a')], strict: false }),
    'unknown match type': () => ({ components: [component('user', 7, null)], strict: false }),
    'exact without a name': () => ({ components: [component('user', 0, null)], strict: false }),
    'an address and a user': () => ({ components: [component('ip', 2, null), component('user', 2, null)], strict: false }),
  },
};
