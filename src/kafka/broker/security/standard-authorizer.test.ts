import { expect, test } from 'vitest';
import { silentLogger } from '../../../base/logger.ts';
import { emptyImage } from '../../controller/image/metadata-image.ts';
import {
  type Acl,
  type AclOperationName,
  aclOperations,
  patternTypes,
  permissionTypes,
} from '../../protocol/acls.ts';
import { userPrincipal } from './principal.ts';
import { StandardAuthorizer } from './standard-authorizer.ts';

const alice = { principal: userPrincipal('alice'), clientHost: '/10.0.0.1' };

function acl(operation: AclOperationName, resourceName: string, more: Partial<Acl> = {}): Acl {
  return {
    resourceType: 2,
    resourceName,
    patternType: patternTypes.LITERAL,
    principal: 'User:alice',
    host: '*',
    operation: aclOperations[operation],
    permissionType: permissionTypes.ALLOW,
    ...more,
  };
}

function authorizerWith(acls: readonly Acl[], allowsIfNoAcl = false): StandardAuthorizer {
  const image = {
    ...emptyImage,
    features: new Map([['metadata.version', 20]]),
    acls: new Map(acls.map((each, index) => [`${index}`, { ...each, id: `${index}` }])),
  };
  const superUsers = new Set(['User:admin']);
  const options = { superUsers, allowsIfNoAcl, image: () => image, logger: silentLogger };
  return new StandardAuthorizer(options);
}

const deny = { permissionType: permissionTypes.DENY };
const prefixed = { patternType: patternTypes.PREFIXED };

test.each([
  ['no ACL denies', [], ['READ', 'a'], false],
  ['an ACL allows its operation', [acl('READ', 'a')], ['READ', 'a'], true],
  ['an ACL allows nothing else', [acl('READ', 'a')], ['WRITE', 'a'], false],
  ['a literal name is not a prefix', [acl('READ', 'a')], ['READ', 'ab'], false],
  ['a prefix matches longer names', [acl('READ', 'or', prefixed)], ['READ', 'orders'], true],
  ['* matches every name', [acl('READ', '*')], ['READ', 'orders'], true],
  ['reading implies describing', [acl('READ', 'a')], ['DESCRIBE', 'a'], true],
  [
    'a denial wins',
    [acl('ALL', '*'), acl('READ', 'or', { ...prefixed, ...deny })],
    ['READ', 'or'],
    false,
  ],
  [
    'a denied READ leaves DESCRIBE',
    [acl('ALL', '*'), acl('READ', 'a', deny)],
    ['DESCRIBE', 'a'],
    true,
  ],
  ['another host is not allowed', [acl('READ', 'a', { host: '10.0.0.2' })], ['READ', 'a'], false],
  ['User:* is everyone', [acl('READ', 'a', { principal: 'User:*' })], ['READ', 'a'], true],
  [
    'another user is not allowed',
    [acl('READ', 'a', { principal: 'User:bob' })],
    ['READ', 'a'],
    false,
  ],
] as const)('%s', (_, acls, [operation, resourceName], expected) => {
  const action = { operation, resourceType: 'TOPIC', resourceName } as const;
  expect(authorizerWith(acls).authorize(alice, action)).toBe(expected);
});

test('resources without ACLs are open if the configuration says so, but not those with ACLs', () => {
  const authorizer = authorizerWith([acl('READ', 'a', { principal: 'User:bob' })], true);
  const read = (resourceName: string) =>
    authorizer.authorize(alice, { operation: 'READ', resourceType: 'TOPIC', resourceName });
  expect(read('b')).toBe(true);
  expect(read('a')).toBe(false);
});

test('a right for any topic is found, unless denials cover it', () => {
  const hasAny = (...acls: readonly Acl[]) =>
    authorizerWith(acls).authorizeAny(alice, 'WRITE', 'TOPIC');
  expect(hasAny(acl('WRITE', 'a'))).toBe(true);
  expect(hasAny(acl('READ', 'a'))).toBe(false);
  expect(hasAny(acl('WRITE', 'orders'), acl('WRITE', 'or', { ...prefixed, ...deny }))).toBe(false);
  expect(hasAny(acl('WRITE', 'orders'), acl('ALL', '*', deny))).toBe(false);
});
