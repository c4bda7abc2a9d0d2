// Records what Apache Kafka 3.8.0 says about wrong listeners and addresses, as a fixture for src/kafka/tools.
// Every JVM resolves names with a hosts file of its own, and connects only to ports on loopback: PORT to PORT + 4.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { mainClasses } from '../../src/kafka/tools/java-processes.ts';
import {
  adminProperties,
  cells,
  play,
  type Stage,
} from '../../src/kafka/tools/testing/listener-mistakes.ts';
import { findApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import { projectRoot } from '../../src/testing/project-root.ts';

const fixture = join(projectRoot, 'src/kafka/tools/testdata/listener-mistakes-3.8.0.txt');
const kafka = findApacheKafka({ fetch: true });
if ('reason' in kafka) throw new TypeError(kafka.reason);
const { javaArguments } = kafka;

const firstPort = Number(process.env['PORT'] ?? 19_090);
const realPorts = new Map(
  [2181, 9092, 9093, 9094, 9099].map((port, at) => [`${port}`, `${firstPort + at}`]),
);
const shownPorts = new Map([...realPorts].map(([shown, real]) => [real, shown]));
const withPorts = (text: string, ports: ReadonlyMap<string, string>) =>
  text.replace(/(?<=:)\d{4,5}\b/g, (port) => ports.get(port) ?? port);

const directory = mkdtempSync(join(tmpdir(), 'listener-mistakes-'));
writeFileSync(join(directory, 'hosts'), `127.0.0.1 worker1 localhost ${hostname()}\n`);
writeFileSync(join(directory, 'admin.properties'), adminProperties);

function java(name: string, args: readonly string[], log4j = 'tools-log4j.properties') {
  const main = mainClasses[name] ?? name;
  const command = javaArguments(
    main,
    args.map((arg) => withPorts(arg, realPorts)),
  );
  const options = [
    '-XX:TieredStopAtLevel=1',
    '-Djdk.net.hosts.file=hosts',
    `-Dlog4j.configuration=file:${join(projectRoot, 'bench/apache-kafka', log4j)}`,
  ];
  const child = spawn('java', command.toSpliced(command.indexOf(main), 0, ...options), {
    cwd: directory,
  });
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (text) => (output.stdout += withPorts(`${text}`, shownPorts)));
  child.stderr.on('data', (text) => (output.stderr += withPorts(`${text}`, shownPorts)));
  const closed = once(child, 'close').then(([code]): number => code ?? 1);
  const stop = async () => {
    child.kill('SIGKILL');
    await closed;
  };
  return { child, output, closed, stop };
}

const stage: Stage = {
  async startBroker(settings) {
    const home = mkdtempSync(join(directory, 'broker-'));
    const file = join(home, 'server.properties');
    const lines = Object.entries({ ...settings, 'log.dirs': join(home, 'log') }).map((entry) =>
      entry.join('='),
    );
    writeFileSync(file, withPorts(lines.join('\n'), realPorts));
    if ('process.roles' in settings)
      await java('kafka-storage.sh', ['format', '-t', 'Xk3vQ9mTRz6pYw1sLb0aBg', '-c', file]).closed;
    const { child, output, closed, stop } = java(
      'kafka-server-start.sh',
      [file],
      'log4j.properties',
    );
    const started = new Promise<undefined>((resolve) =>
      child.stdout.on(
        'data',
        () => /\] (Kafka Server )?started/.test(output.stdout) && resolve(undefined),
      ),
    );
    return { exitCode: await Promise.race([closed, started]), log: output.stdout, stop };
  },
  async runTool(name, args, stdin) {
    const { child, output, closed } = java(name, args);
    child.stdin.on('error', () => undefined).end(stdin);
    const exitCode = await closed;
    return { ...output, exitCode };
  },
};

writeFileSync(
  join(directory, 'zookeeper.properties'),
  `dataDir=zookeeper\nclientPort=${firstPort}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n`,
);
const zookeeper = java('zookeeper-server-start.sh', ['zookeeper.properties']);
try {
  const sections: string[] = [];
  for (const cell of cells) {
    sections.push(await play(stage, cell));
    console.log(cell.title);
  }
  writeFileSync(fixture, sections.join('\n'));
} finally {
  await zookeeper.stop();
  rmSync(directory, { recursive: true });
}
