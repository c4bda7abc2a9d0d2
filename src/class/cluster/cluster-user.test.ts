import { expect, test } from 'vitest';
import { clusterUserOf } from './cluster-user.ts';

const id = '3f2c9a00';

test.each([
  ['Ada', 'ada'],
  ['ada 2', 'ada2_3f2c9a'],
  ['王芳', 'learner_3f2c9a'],
  ['Class', 'class_3f2c9a'],
  ['console', 'console_3f2c9a'],
  ['a'.repeat(40), `${'a'.repeat(20)}_3f2c9a`],
])('%s is the user %s', (name, user) => {
  expect(clusterUserOf({ id, name })).toBe(user);
});
