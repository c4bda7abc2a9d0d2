// Records what Apache's MirrorMaker 3.8.0 does in the sessions of src/connect/mirror/testing/session.ts.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { MirroredCluster } from '../../src/connect/mirror/testing/mirrored-cluster.ts';
import { sessions } from '../../src/connect/mirror/testing/session.ts';
import { localClientPorts } from '../../src/testing/local-node.ts';
import { fetchMavenJars, findApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import { atExit } from '../../src/testing/processes/at-exit.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../src/testing/processes/broker-process.ts';
import { projectRoot } from '../../src/testing/project-root.ts';

const jars = join(projectRoot, '.cache', 'mirror-maker-3.8.0');
const reason = fetchMavenJars(join('mirror', 'pom.xml'), jars);
const kafka = reason === undefined ? findApacheKafka({ fetch: true }) : { reason };
if ('reason' in kafka) throw new TypeError(kafka.reason);

const java = (mainClass: string, args: readonly string[]) => {
  const all = kafka
    .javaArguments(mainClass, args)
    .map((each, at, given) =>
      given[at - 1] === '-cp' ? each + delimiter + join(jars, '*') : each,
    );
  const child = spawn('java', all, { stdio: ['ignore', 'pipe', 'inherit'] });
  atExit(() => child.kill('SIGKILL'));
  return child;
};

const lines: string[] = [];
for (const [name, session] of Object.entries(sessions)) {
  const start = () => BrokerProcess.start(apacheKafkaLauncher(kafka));
  const brokers = await Promise.all([start(), start()]);
  const file = join(dirname(brokers[0].configFile), 'mm2.properties');
  const seen = await session({
    a: new MirroredCluster(localClientPorts(), brokers[0].bootstrap),
    b: new MirroredCluster(localClientPorts(), brokers[1].bootstrap),
    startMirrorMaker(properties) {
      writeFileSync(file, properties);
      const child = java('org.apache.kafka.connect.mirror.MirrorMaker', [file]);
      child.stdout.pipe(process.stdout);
      const stop = async () => void (await Promise.all([once(child, 'exit'), child.kill()]));
      return Promise.resolve({ stop });
    },
    async consoleConsumer(args) {
      const child = java('org.apache.kafka.tools.consumer.ConsoleConsumer', args);
      return (await child.stdout.toArray()).join('');
    },
  }).finally(() => Promise.all(brokers.map((broker) => broker.dispose())));
  for (const [label, value] of Object.entries(seen))
    lines.push(`  ${JSON.stringify(`${name}: ${label}`)}: ${JSON.stringify(value)}`);
}
const fixture = join(projectRoot, 'src/connect/mirror/testdata/sessions-3.8.0.json');
writeFileSync(fixture, `{\n${lines.join(',\n')}\n}\n`);
