// `npm run kafka:secured [-- 2.8 | 3.8]`: starts a cluster of src/kafka/testing/companies/, for trying clients by hand.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startSecuredCluster } from '../../src/kafka/testing/companies/secured-cluster.ts';
import { startZooKeeperCluster } from '../../src/kafka/testing/companies/zookeeper-cluster.ts';
import { untilStopped } from '../../src/package/commands/command.ts';
import {
  findApacheKafka,
  findApacheKafka2,
  findApacheKafka4,
} from '../../src/testing/processes/apache-kafka.ts';
import { buildSandboxesIfNeeded, root } from '../lib.mjs';

const version = process.argv[2] ?? '4.4';
const find = { '2.8': findApacheKafka2, '3.8': findApacheKafka, '4.4': findApacheKafka4 }[version];
const kafka = find?.({ fetch: true }) ?? { reason: 'expected 2.8, 3.8 or 4.4' };
if ('reason' in kafka) {
  console.error(`Cannot start Apache Kafka: ${kafka.reason}.`);
  process.exit(1);
}
buildSandboxesIfNeeded();
const cluster = await (version === '4.4' ? startSecuredCluster : startZooKeeperCluster)(kafka);
if ('at' in cluster) {
  // With these links, the manual's `npx brokerlab` and its imports use this clone.
  const modules = join(cluster.directory, 'node_modules');
  mkdirSync(join(modules, '.bin'), { recursive: true });
  symlinkSync(root, join(modules, 'brokerlab'), 'junction');
  const launcher =
    '#!/bin/sh\nexec node "$(dirname "$0")/../brokerlab/build/package/brokerlab.mjs" "$@"\n';
  writeFileSync(join(modules, '.bin', 'brokerlab'), launcher, { mode: 0o755 });
  for (const [name, address] of Object.entries(cluster.at)) console.log(`${name}://${address}`);
  console.log(`The files of docs/CONNECTING.md are in ${cluster.directory}.`);
  console.log('Its commands run there, after `npm run package` in this clone.');
  console.log(
    'alice may read orders and use names that start with shop. PLAINTEXT may do everything.',
  );
} else {
  console.log(`Kafka runs at ${cluster.bootstrap}. Broker 2 is process ${cluster.second.pid}.`);
}
console.log('Ctrl-C stops it.');
await untilStopped();
await cluster.stop();
