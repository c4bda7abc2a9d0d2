import { expect, test } from 'vitest';
import { parsePsLine } from './ps.ts';

test.each([
  [['node', '/Users/li/课程 目录/my broker lab/bin/kafka-server-start.sh', 'a.properties']],
  [['/Users/li/Application Support/bin/node', 'bin/jps']],
  [['node', '/Users/li/OneDrive - Contoso Ltd/bin/kafka-server-start.sh', 'a.properties']],
  [['/bin/sh', '-c', '/usr/bin/node', 'a.sh']],
])('the words of %j are found in the line of ps', (command) => {
  expect(parsePsLine(`  12   1 ${command.join(' ')}`)).toMatchObject({ pid: 12, command });
});
