import { expect, test } from 'vitest';
import { watchServers } from './server-watch.ts';

test.for([
  ['http://a:4321', 'a', 4321],
  ['http://a:4321/kafka', 'a', 4321],
  ['https://a/kafka/', 'a', 443],
  ['http://[::1]:81/kafka', '::1', 81],
  ['http://[::1]/', '::1', 80],
])('the server at %s is probed at its host and port', ([url, host, port]) => {
  const probed = [];
  const network = { connect: (address) => new Promise(() => probed.push(address)) };
  watchServers({ network }, { servers: () => [url], onDead() {} }).dispose();
  expect(probed).toEqual([{ host, port }]);
});
