import { expect, test } from 'vitest';
import { readProperties } from '../../../base/properties.ts';
import { startTestCluster } from '../../testing/cluster.ts';
import { readBootstrapServers } from './client-config.ts';
import { withSecurityFiles } from './security-files.ts';

test('the lines of a private key do not become the names of settings', () => {
  const lines = [
    'ssl.keystore.key=-----BEGIN PRIVATE KEY-----',
    'secret',
    '-----END PRIVATE KEY-----',
  ];
  const read = (gap: string) => readProperties(new TextEncoder().encode(lines.join(gap)));
  expect(() => read('\n')).toThrow('line 1: the PEM text is incomplete');
  expect(Object.keys(read(' \\\n').properties)).toEqual(['ssl.keystore.key']);
});

test('a login in an address is not repeated', () => {
  expect(() => readBootstrapServers('ann:secret@localhost:9092')).toThrow(
    /^(?!.*secret).*sasl.jaas.config/,
  );
});

test('a store that is given in place of its path is not repeated', async () => {
  const ports = { ...(await startTestCluster()).client(), cwd: '/', env: {} };
  const settings = {
    'security.protocol': 'SSL',
    'ssl.keystore.location': btoa('secret'.repeat(99)),
  };
  await expect(withSecurityFiles(ports, settings)).rejects.toThrow(
    /^ssl.keystore.location: expected the path of a file, but got its content$/,
  );
});
