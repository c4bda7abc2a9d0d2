import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel, type SASLOptions } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findApacheKafka } from '../../../testing/processes/apache-kafka.ts';
import { type BrokerProcess, kafkaHome } from '../../../testing/processes/broker-process.ts';
import { createCertificates } from '../../../testing/processes/certificates.ts';
import { saslProperties } from '../../../testing/processes/sasl-properties.ts';
import { startBrokerUnderTest } from './broker-under-test.ts';

const apache = findApacheKafka({ fetch: false });
const hasKcat = spawnSync('kcat', ['-V']).status === 0;
const folder = mkdtempSync(join(tmpdir(), 'brokerlab-sasl-'));
let broker: BrokerProcess;

/** Writes a client configuration and returns its path. */
function clientConfig(mechanism: string, username: string): string {
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  const login = `username="${username}" password="${username}-secret"`;
  const path = join(folder, `${username}-${mechanism}.properties`);
  const lines = [
    'security.protocol=SASL_PLAINTEXT',
    `sasl.mechanism=${mechanism}`,
    `sasl.jaas.config=org.apache.kafka.common.security.${module} required ${login};`,
  ];
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

function ourTool(name: string, ...args: readonly string[]): string {
  const command = [join(kafkaHome, 'bin', name), '--bootstrap-server', broker.bootstrap, ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  return `${status}: ${stdout}${stderr}`;
}

function listWithKcat({ bootstrap }: BrokerProcess, settings: Record<string, string>): string {
  const options = Object.entries(settings).flatMap(([key, value]) => ['-X', `${key}=${value}`]);
  return spawnSync('kcat', ['-b', bootstrap, '-L', ...options], { encoding: 'utf8' }).stdout;
}

beforeAll(async () => {
  broker = await startBrokerUnderTest(saslProperties);
  const config = ['--command-config', clientConfig('PLAIN', 'admin')];
  for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512']) {
    const added = `${mechanism}=[iterations=8192,password=carol-secret]`;
    const args = ['--alter', '--entity-type', 'users', '--entity-name', 'carol'];
    expect(ourTool('kafka-configs.sh', ...config, ...args, '--add-config', added)).toBe(
      '0: Completed updating config for user carol.\n',
    );
  }
}, 60_000);

afterAll(async () => {
  await broker?.dispose();
  rmSync(folder, { recursive: true, force: true });
});

const logins = [
  ['PLAIN', 'alice'],
  ['SCRAM-SHA-256', 'carol'],
  ['SCRAM-SHA-512', 'carol'],
] as const;

describe.each(logins)('%s', (mechanism, username) => {
  test('kafkajs produces and consumes', async () => {
    const sasl = { mechanism: mechanism.toLowerCase(), username, password: `${username}-secret` };
    const kafka = new Kafka({
      brokers: [broker.bootstrap],
      logLevel: logLevel.NOTHING,
      sasl: sasl as SASLOptions,
    });
    const topic = `by-${mechanism}`;
    const producer = kafka.producer();
    await producer.connect();
    await producer.send({ topic, messages: [{ value: 'hello' }] });
    await producer.disconnect();
    const consumer = kafka.consumer({ groupId: mechanism });
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    const value = await new Promise((resolve) => {
      void consumer.run({
        eachMessage: ({ message }) => Promise.resolve(resolve(message.value?.toString())),
      });
    });
    await consumer.disconnect();
    expect(value).toBe('hello');
  });

  test('kafkajs with a wrong password is refused', async () => {
    const sasl = { mechanism: mechanism.toLowerCase(), username, password: 'wrong' } as SASLOptions;
    const brokers = [broker.bootstrap];
    const retry = { retries: 0 };
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, sasl, retry });
    await expect(kafka.admin().connect()).rejects.toThrow(/[Aa]uthentication/);
  });

  test.skipIf('reason' in apache)('the Java client lists topics', () => {
    if ('reason' in apache) return;
    const args = ['--bootstrap-server', broker.bootstrap, '--list', '--command-config'];
    const config = clientConfig(mechanism, username);
    expect(apache.output('org.apache.kafka.tools.TopicCommand', [...args, config])).toContain(
      'by-',
    );
  });

  test('our tools list topics', () => {
    const config = clientConfig(mechanism, username);
    expect(ourTool('kafka-topics.sh', '--list', '--command-config', config)).toMatch(/^0: .*by-/s);
  });

  test.skipIf(!hasKcat)('kcat lists topics', () => {
    const settings = {
      'security.protocol': 'SASL_PLAINTEXT',
      'sasl.mechanisms': mechanism,
      'sasl.username': username,
      'sasl.password': `${username}-secret`,
    };
    expect(listWithKcat(broker, settings)).toContain('topic "by-');
  });
});

const certificates = createCertificates(folder);

describe.skipIf(certificates === undefined)('TLS', () => {
  const { authority = '', broker: brokerStore = '', alice = '' } = certificates ?? {};
  let secure: BrokerProcess;
  const store = { 'ssl.keystore.type': 'PEM', 'ssl.truststore.type': 'PEM' };

  beforeAll(async () => {
    secure = await startBrokerUnderTest({
      ...store,
      'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:SSL',
      'ssl.keystore.location': brokerStore,
      'ssl.truststore.location': authority,
      'ssl.client.auth': 'required',
    });
  }, 60_000);

  afterAll(() => secure?.dispose());

  const configFile = () => {
    const path = join(folder, 'tls.properties');
    const settings = {
      ...store,
      'security.protocol': 'SSL',
      'ssl.keystore.location': alice,
      'ssl.truststore.location': authority,
    };
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
    writeFileSync(path, lines.join(''));
    return path;
  };

  test('kafkajs, with a certificate', async () => {
    const pem = readFileSync(alice, 'utf8');
    const ssl = { ca: [readFileSync(authority, 'utf8')], key: pem, cert: pem };
    const kafka = new Kafka({ brokers: [secure.bootstrap], logLevel: logLevel.NOTHING, ssl });
    const admin = kafka.admin();
    await admin.connect();
    expect(await admin.createTopics({ topics: [{ topic: 'encrypted' }] })).toBe(true);
    await admin.disconnect();
  });

  test.skipIf(!hasKcat)('kcat, with a certificate', () => {
    const settings = {
      'security.protocol': 'SSL',
      'ssl.ca.location': authority,
      'ssl.certificate.location': alice,
      'ssl.key.location': alice,
    };
    expect(listWithKcat(secure, settings)).toContain('topic "encrypted"');
  });

  test.skipIf('reason' in apache)('the Java client and our tools list topics', () => {
    if ('reason' in apache) return;
    const args = ['--bootstrap-server', secure.bootstrap, '--list', '--command-config'];
    const all = [...args, configFile()];
    expect(apache.output('org.apache.kafka.tools.TopicCommand', all)).toContain('encrypted');
    const script = join(kafkaHome, 'bin', 'kafka-topics.sh');
    const ours = spawnSync(process.execPath, [script, ...all], { encoding: 'utf8' });
    expect(ours.stdout).toContain('encrypted');
  });
});
