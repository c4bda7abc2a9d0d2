import type { ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { findConnectJars } from '../../efak/testing/connect-jars.ts';
import { type ApacheKafka, findApacheKafka } from './apache-kafka.ts';

const kafka = findApacheKafka({ fetch: true });
const jars = 'reason' in kafka ? kafka : findConnectJars();

/** Returns why Kafka Connect cannot run, for a test's title. Returns '' if it can. */
export function reasonWithoutConnect(): string {
  return 'reason' in jars ? ` (${jars.reason})` : '';
}

/** Starts a distributed worker of Kafka Connect 3.8.0 with the file connectors. It ends with the test. */
export async function startConnect(
  folder: string,
  bootstrap: string,
  moreSettings: readonly string[] = [],
): Promise<{ url: string; worker: ChildProcess }> {
  const url = `http://127.0.0.1:${await freePort()}`;
  const topics = ['config', 'offset', 'status'].map(
    (name) => `${name}.storage.topic=connect-${name}\n${name}.storage.replication.factor=1`,
  );
  const config = join(folder, 'connect.properties');
  writeFileSync(
    config,
    `bootstrap.servers=${bootstrap}
group.id=connect
listeners=${url}
plugin.path=${'connectors' in jars && jars.connectors}
plugin.discovery=service_load
key.converter=org.apache.kafka.connect.storage.StringConverter
value.converter=org.apache.kafka.connect.storage.StringConverter
offset.storage.partitions=1
offset.flush.interval.ms=500
${[...topics, ...moreSettings].join('\n')}
`,
  );
  const worker = (kafka as ApacheKafka).start('org.apache.kafka.connect.cli.ConnectDistributed', [
    config,
  ]);
  worker.stdout?.resume();
  worker.stderr?.resume();
  onTestFinished(() => void worker.kill('SIGKILL'));
  return { url, worker };
}
