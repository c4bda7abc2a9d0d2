// Records what an operator sees while Apache Kafka 3.8.0 migrates from ZooKeeper to KRaft. It takes
// about five minutes. The complete logs stay in .cache/migration-recording.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { freePort } from '../../src/base/host/nodejs/free-port.ts';
import {
  type OperatedCluster,
  OperatorSession,
} from '../../src/kafka/broker/testing/migration/operator-session.ts';
import {
  phaseSettings,
  type Settings,
} from '../../src/kafka/broker/testing/migration/phase-settings.ts';
import { ZooKeeperClient } from '../../src/kafka/zookeeper/client/zookeeper-client.ts';
import { localClientPorts } from '../../src/testing/local-node.ts';
import { findApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import { projectRoot } from '../../src/testing/project-root.ts';

interface JavaProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<unknown>;
  output: string;
}

const kafka = findApacheKafka({ fetch: true });
if ('reason' in kafka) throw new TypeError(kafka.reason);

const fixture = join(projectRoot, 'src/kafka/broker/migration/testdata/kafka-3.8.0-migration.txt');
const home = join(projectRoot, '.cache/migration-recording');
const classPath = [home, join(projectRoot, '.cache/apache-kafka-3.8.0/libs/*')].join(delimiter);
const host = '127.0.0.1';
const zkPort = await freePort();
/** By node id. ZooKeeper is number 0. */
const ports = [zkPort, await freePort(), await freePort(), await freePort()];
const nodes = new Map<number, JavaProcess>();
const settings = phaseSettings(`${host}:${zkPort}`, `3@${host}:${ports[3]}`);
const toolClasses: Settings = {
  'kafka-topics.sh': 'org.apache.kafka.tools.TopicCommand',
  'kafka-features.sh': 'org.apache.kafka.tools.FeatureCommand',
  'kafka-configs.sh': 'kafka.admin.ConfigCommand',
};

function java(name: string, args: readonly string[]): JavaProcess {
  const options = [
    ...['-Xmx256M', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
    // The nodes start thirty times, and faster without the verifier.
    ...(name === 'tool' ? [] : ['-Xverify:none']),
    ...['-cp', classPath],
    ...[
      '-Dlog4j.configuration=file:log4j.properties',
      `-Dlevel=${name === 'tool' ? 'OFF' : 'INFO'}`,
    ],
  ];
  const child = spawn('java', [...options, ...args], { cwd: home });
  const started = { child, ended: once(child, 'close'), output: '' };
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      started.output += chunk;
      appendFileSync(join(home, `${name}.log`), chunk);
    });
  }
  return started;
}

function writeProperties(name: string, properties: Settings): string {
  const lines = Object.entries(properties).map((entry) => entry.join('='));
  writeFileSync(join(home, `${name}.properties`), lines.join('\n'));
  return `${name}.properties`;
}

function configure(id: number, own: Settings): string {
  const isController = own['process.roles'] === 'controller';
  return writeProperties(`node${id}`, {
    'broker.id': `${id}`,
    listeners: `${isController ? 'CONTROLLER' : 'PLAINTEXT'}://${host}:${ports[id]}`,
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'log.dirs': join(home, `data${id}`),
    'log.cleaner.enable': 'false',
    ...own,
  });
}

rmSync(home, { recursive: true, force: true });
mkdirSync(home, { recursive: true });
execFileSync('javac', [
  '-cp',
  classPath,
  '-d',
  home,
  join(import.meta.dirname, 'KafkaWithGauges.java'),
]);
writeProperties('log4j', {
  'log4j.rootLogger': `\${level}, out`,
  'log4j.appender.out': 'org.apache.log4j.ConsoleAppender',
  'log4j.appender.out.layout': 'org.apache.log4j.PatternLayout',
  'log4j.appender.out.layout.ConversionPattern': '%p %c %m%n',
});
const zooConfig = writeProperties('zookeeper', {
  dataDir: join(home, 'zookeeper'),
  clientPort: `${zkPort}`,
  clientPortAddress: host,
  'admin.enableServer': 'false',
});
nodes.set(0, java('zookeeper', ['org.apache.zookeeper.server.ZooKeeperServerMain', zooConfig]));
// A connection that ZooKeeper accepts during its start gets no response.
for (let tries = 0; tries < 300 && !nodes.get(0)?.output.includes('audit is disabled'); tries++)
  await pause(200);
const servers = [{ host, port: zkPort }];
const zk = new ZooKeeperClient(localClientPorts(), {
  servers,
  chroot: '',
  sessionTimeoutMs: 60_000,
});

const cluster: OperatedCluster = {
  settings,
  zk,
  pause,
  async format(id, clusterId) {
    rmSync(join(home, `data${id}`), { recursive: true, force: true });
    const args = ['format', `--cluster-id=${clusterId}`, '-c', configure(id, settings.controller)];
    await java('tool', ['kafka.tools.StorageTool', ...args]).ended;
  },
  launch: (id, own) => nodes.set(id, java(`node${id}`, ['KafkaWithGauges', configure(id, own)])),
  async stop(id, signal) {
    nodes.get(id)?.child.kill(signal);
    await nodes.get(id)?.ended;
  },
  logOf: (id) => nodes.get(id)?.output ?? '',
  metaPropertiesOf: async (id) => readFileSync(join(home, `data${id}/meta.properties`), 'utf8'),
  gauge(id, name) {
    const line = cluster
      .logOf(id)
      .split('\n')
      .findLast((each) => each.startsWith(`gauge ${name} `));
    return Promise.resolve(Number(line?.split(' ')[2]));
  },
  async tool(line) {
    const [name = '', ...args] = line.split(' ');
    const bootstrap = ['--bootstrap-server', `${host}:${ports[1]}`];
    const tool = java('tool', [toolClasses[name] ?? name, ...bootstrap, ...args]);
    await tool.ended;
    return tool.output;
  },
};

let recording = '';
try {
  await new OperatorSession(cluster, (line) => {
    recording += `${line}\n`;
    process.stdout.write(`${line}\n`);
  }).play();
  writeFileSync(fixture, recording);
} finally {
  await zk.close();
  for (const id of nodes.keys()) await cluster.stop(id, 'SIGKILL');
}
