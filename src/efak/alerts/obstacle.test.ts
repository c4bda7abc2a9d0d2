import { expect, test } from 'vitest';
import { obstacleTo } from './obstacle.ts';

test.each([
  ['email', 'a@Example.test', 'example.test', undefined],
  ['webhook', 'https://hooks.example.test/a', 'Hooks.Example.test', undefined],
  ['email', 'a@Other.test', 'example.test', 'add Other.test to efak.alert.hosts'],
])('%s to %s with the hosts %s', (channel, url, host, obstacle) => {
  expect(obstacleTo({ channel, url }, { hosts: [host], mailObstacle: undefined })).toBe(obstacle);
});
