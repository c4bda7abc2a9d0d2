import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import type { ApacheKafka } from '../../../testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../../testing/processes/broker-process.ts';
import { projectRoot } from '../../../testing/project-root.ts';
import { startIdentityProvider } from './identity-provider.ts';
import { createKeyStores } from './key-stores.ts';
import { toolOutput } from './run-tool.ts';

const security = 'org.apache.kafka.common.security';
const alice = 'acls --add --allow-principal User:alice';
const prefixed = `${alice} --resource-pattern-type prefixed`;

/** Alice has the least rights for applications named `shop…` that read `orders`. */
const setup = [
  'topics --create --topic orders --partitions 2',
  'topics --create --topic payroll',
  'configs --alter --entity-type users --entity-name alice --add-config SCRAM-SHA-512=[password=alice-secret]',
  'configs --alter --entity-type users --entity-name alice --add-config producer_byte_rate=20000,controller_mutation_rate=1',
  `${alice} --topic orders --operation Read --operation DescribeConfigs`,
  `${prefixed} --topic shop --operation Create --operation Read --operation Write --operation Delete`,
  `${prefixed} --group shop --operation Read`,
  `${prefixed} --transactional-id shop --operation Write`,
];

export type SecuredCluster = Awaited<ReturnType<typeof startSecuredCluster>>;

/** Starts Apache Kafka for docs/CONNECTING.md. `directory` gets the files of that page, and their key stores. */
export async function startSecuredCluster(kafka: ApacheKafka) {
  const directory = mkdtempSync(join(tmpdir(), 'secured-kafka-'));
  createKeyStores(directory);
  const provider = await startIdentityProvider();
  const next = async () => `localhost:${await freePort()}`;
  /** Clients of PLAINTEXT are super users. */
  const at = {
    PLAINTEXT: await next(),
    SSL: await next(),
    SASL_SSL: await next(),
    SASL_PLAINTEXT: await next(),
  };
  const allowedUrls = `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${provider.origin}/jwks,${provider.origin}/token`;
  const javaArguments = (main: string, args: readonly string[]) => [
    allowedUrls,
    ...kafka.javaArguments(main, args),
  ];
  const broker = await BrokerProcess.start(
    {
      ...apacheKafkaLauncher(kafka),
      start: (file) => spawn('java', javaArguments('kafka.Kafka', [file])),
    },
    { ...listenersOf(at, await next()), ...securityOf(directory, provider.origin) },
  );
  const asAdmin = (line: string, input = '') =>
    toolOutput(`${line} --bootstrap-server ${at.PLAINTEXT}`, { input });
  for (const line of setup) await asAdmin(line);
  await asAdmin(
    'console-producer --topic orders --property parse.key=true',
    'ann\ttea\nbob\ttea\nann\tcake\n',
  );
  const manual = readFileSync(join(projectRoot, 'docs', 'CONNECTING.md'), 'utf8')
    .replaceAll('localhost:9093', at.SASL_SSL)
    .replaceAll('https://login.example.com', provider.origin);
  for (const [, content = '', name = ''] of manual.matchAll(/```\w+\n((?:#|\/\/) (\S+)\n.*?)```/gs))
    writeFileSync(join(directory, name), content);
  writeFileSync(join(directory, 'token.txt'), await provider.sign('alice'));
  const stop = async () => {
    await broker.kill('SIGKILL');
    await broker.dispose();
    provider.stop();
    rmSync(directory, { recursive: true });
  };
  return { at, directory, manual, javaArguments, asAdmin, stop };
}

function listenersOf(at: Readonly<Record<string, string>>, controller: string) {
  const listeners = Object.entries(at).map(([name, address]) => `${name}://${address}`);
  return {
    listeners: `${listeners},CONTROLLER://${controller}`,
    'advertised.listeners': `${listeners}`,
    'listener.security.protocol.map': `${Object.keys(at).map((name) => `${name}:${name}`)},CONTROLLER:PLAINTEXT`,
    'controller.quorum.voters': `1@${controller}`,
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.num.partitions': '1',
  };
}

function securityOf(directory: string, provider: string) {
  const plain = `${security}.plain.PlainLoginModule required user_alice="alice-secret";`;
  const listener = 'listener.name.sasl_ssl';
  return {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'connections.max.reauth.ms': '5000',
    'ssl.keystore.location': join(directory, 'broker.jks'),
    'ssl.keystore.password': 'store-secret',
    'ssl.key.password': 'key-secret',
    'ssl.truststore.location': join(directory, 'truststore.jks'),
    'ssl.client.auth': 'required',
    'ssl.principal.mapping.rules': 'RULE:^CN=(.*)$/$1/',
    'sasl.enabled.mechanisms': 'PLAIN',
    'sasl.oauthbearer.jwks.endpoint.url': `${provider}/jwks`,
    'sasl.oauthbearer.expected.audience': 'kafka',
    'sasl.oauthbearer.expected.issuer': 'test',
    'listener.name.sasl_plaintext.plain.sasl.jaas.config': plain,
    [`${listener}.sasl.enabled.mechanisms`]: 'PLAIN,SCRAM-SHA-512,OAUTHBEARER',
    [`${listener}.plain.sasl.jaas.config`]: plain,
    [`${listener}.scram-sha-512.sasl.jaas.config`]: `${security}.scram.ScramLoginModule required;`,
    [`${listener}.oauthbearer.sasl.jaas.config`]: `${security}.oauthbearer.OAuthBearerLoginModule required;`,
    [`${listener}.oauthbearer.sasl.server.callback.handler.class`]: `${security}.oauthbearer.OAuthBearerValidatorCallbackHandler`,
  };
}
