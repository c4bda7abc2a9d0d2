import { expect, test } from 'vitest';
import { MemoryFileSystem } from '../../base/host/virtual/memory-file-system.ts';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { readZooKeeperConfig } from './zookeeper-config.ts';

test('a JAAS file can have several users on a line, and comments', async () => {
  const files = new MemoryFileSystem({ clock: new VirtualClock() });
  const jaas = `Server { DigestLoginModule required user_ann="a//b" user_bob = "c"
    // user_old="d"
    /* user_older="e" */ user_cy="f"; };`;
  files.create('/jaas.conf').write(0, [Buffer.from(jaas)]);
  const properties = {
    dataDir: '/zk',
    clientPort: '2181',
    'java.security.auth.login.config': '/jaas.conf',
  };
  const { saslUsers } = await readZooKeeperConfig(files, properties);
  expect(Object.fromEntries(saslUsers)).toEqual({ ann: 'a//b', bob: 'c', cy: 'f' });
});
