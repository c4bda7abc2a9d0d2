// Records the output of Apache Kafka 3.8.0's tools as a fixture for src/kafka/tools. The commands are the
// `$` lines of the fixture itself. To add one, write its line and run this script. The output then
// follows the line.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { JavaTools } from '../../src/kafka/tools/testing/java-tools.ts';
import {
  formatCommand,
  readRecordedSession,
} from '../../src/kafka/tools/testing/recorded-session.ts';
import { findApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../src/testing/processes/broker-process.ts';
import { projectRoot } from '../../src/testing/project-root.ts';

const testdata = join(projectRoot, 'src/kafka/tools/testdata');
const fixture = join(testdata, 'session-3.8.0.txt');
const kafka = findApacheKafka({ fetch: true });
if ('reason' in kafka) throw new TypeError(kafka.reason);

const broker = await BrokerProcess.start(apacheKafkaLauncher(kafka), {
  listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093',
  'controller.quorum.voters': '1@localhost:9093',
  'advertised.listeners': 'PLAINTEXT://localhost:9092',
});
const folder = mkdtempSync(join(tmpdir(), 'tool-session-'));
const files: Record<string, string> = JSON.parse(
  readFileSync(join(testdata, 'session-files.json'), 'utf8'),
);
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

const tools = new JavaTools(folder);
let recording = '';
try {
  for (const command of readRecordedSession(readFileSync(fixture, 'utf8'))) {
    recording += formatCommand(command.line, await tools.run(command));
  }
  writeFileSync(fixture, `${recording.trimEnd()}\n`);
} finally {
  tools.dispose();
  await broker.dispose();
  rmSync(folder, { recursive: true });
}
