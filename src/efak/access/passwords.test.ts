import { pbkdf2Sync } from 'node:crypto';
import { expect, test } from 'vitest';
import { isPassword } from './passwords.ts';

test.each([1_000, 20_001])("a hash of %i iterations equals OpenSSL's", async (iterations) => {
  const hash = pbkdf2Sync('密码', Buffer.from('c0ffee', 'hex'), iterations, 32, 'sha256');
  const stored = `pbkdf2-sha256:${iterations}:c0ffee:${hash.toString('hex')}`;
  expect([await isPassword('密码', stored), await isPassword('密', stored)]).toEqual([true, false]);
});
