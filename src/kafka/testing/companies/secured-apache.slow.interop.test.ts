import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import { readProperties } from '../../../base/properties.ts';
import { EfakClient } from '../../../efak/testing/efak-client.ts';
import { manualProject } from '../../../streams/testing/manual-project.ts';
import { type ApacheKafka, findApacheKafka4 } from '../../../testing/processes/apache-kafka.ts';
import { projectRoot } from '../../../testing/project-root.ts';
import { runTool, start } from './run-tool.ts';
import { type SecuredCluster, startSecuredCluster } from './secured-cluster.ts';
import { countValues, watch } from './workloads.ts';

const kafka = findApacheKafka4({ fetch: true });
const javaClasses: Readonly<Record<string, string>> = {
  topics: 'TopicCommand',
  'console-producer': 'ConsoleProducer',
  'console-consumer': 'consumer.ConsoleConsumer',
  'consumer-groups': 'consumer.group.ConsumerGroupCommand',
  'log-dirs': 'LogDirsCommand',
};
const jaasOption = '-Djava.security.auth.login.config=jaas.conf';
let cluster: SecuredCluster;

const pathOf = (name: string) => join(cluster.directory, `${name}.properties`);
const addressFor = (name: string) => cluster.at[name === 'mutual-tls' ? 'SSL' : 'SASL_SSL'];

/** Writes one of the manual's files with a change, as `changed.properties`. */
function change(name: string, from: RegExp | string, to: string): void {
  writeFileSync(pathOf('changed'), readFileSync(pathOf(name), 'utf8').replace(from, to));
}

function application(id: string, name: string, address = addressFor(name)) {
  const text = readFileSync(pathOf(name), 'utf8').replaceAll(
    'location=',
    `$&${cluster.directory}/`,
  );
  return {
    ...readProperties(Buffer.from(text)).properties,
    'application.id': id,
    'bootstrap.servers': address,
  };
}

/** Runs our tool and Java's with the same words. */
async function both(line: string, name = 'client', address = addressFor(name)) {
  const [tool = '', ...words] = line.split(' ');
  const option = tool.startsWith('console-')
    ? `${tool.slice('console-'.length)}.config`
    : 'command-config';
  const args = [...words, '--bootstrap-server', address, `--${option}`, pathOf(name)];
  const options = {
    cwd: cluster.directory,
    input: tool === 'console-producer' ? 'x\n' : '',
    env: { KAFKA_OPTS: jaasOption },
  };
  const main = `org.apache.kafka.tools.${javaClasses[tool]}`;
  const ours = await runTool([tool, ...args].join(' '), options);
  expect(ours.output).not.toContain('-secret');
  return {
    ours,
    theirs: await start('java', [jaasOption, ...cluster.javaArguments(main, args)], options).ended,
  };
}

describe.skipIf('reason' in kafka)(
  'Apache Kafka 4 with TLS, logins, least rights and quotas',
  () => {
    beforeAll(async () => {
      cluster = await startSecuredCluster(kafka as ApacheKafka);
    }, 300_000);
    afterAll(() => cluster?.stop());

    test.each(['client', 'mutual-tls', 'plain', 'oauth'])(
      'the manual’s %s.properties works for our tool and for Java’s',
      async (name) => {
        const { ours, theirs } = await both('topics --describe --topic orders', name);
        expect(theirs).toMatchObject({ status: 0 });
        expect(ours).toEqual(theirs);
      },
    );

    test.each([
      [
        'a wrong password',
        'client',
        'alice-secret',
        'wrong-secret',
        /invalid credentials with SASL mechanism SCRAM-SHA-512/,
      ],
      ['a disabled mechanism', 'client', '512', '256', /mechanism 'SCRAM-SHA-256' not enabled/],
      ['no trust store', 'client', /^ssl.*/gm, '', /SSL handshake failed/],
      [
        'a wrong store password',
        'client',
        'store-secret',
        'wrong-secret',
        /Failed to load.*truststore.jks.*password was incorrect/s,
      ],
      [
        'no client certificate',
        'mutual-tls',
        /^ssl.keystore.*/gm,
        '',
        /SslAuthenticationException/,
      ],
      ['a wrong client secret', 'oauth', 'alice-secret', 'wrong-secret', /401.*invalid_client/],
      [
        'an unsigned token',
        'oauth',
        /^sasl.login.*?(sasl.jaas.*?)clientId.*?;/ms,
        '$1unsecuredLoginStringClaim_sub="alice";',
        /invalid_token/,
      ],
    ])('%s is named as Java names it', async (...[, name, from, to, cause]) => {
      change(name, from, to);
      const failure = { status: 1, output: expect.stringMatching(cause) };
      expect(await both('topics --list', 'changed', addressFor(name))).toEqual({
        ours: failure,
        theirs: failure,
      });
    });

    test.each([
      ['console-producer --topic orders', 'Not authorized to access topics: [orders]'],
      [
        'console-consumer --topic payroll --group shop-a',
        'Not authorized to access topics: [payroll]',
      ],
      [
        'console-consumer --topic payroll --partition 0 --offset 0',
        'Not authorized to access topics: [payroll]',
      ],
      ['console-consumer --topic orders --group other', 'Not authorized to access group: other'],
      ['consumer-groups --describe --group other', 'GroupAuthorizationException'],
      ['topics --create --topic other', 'TopicAuthorizationException'],
      ['log-dirs --describe', 'ClusterAuthorizationException'],
    ])('%s is denied as for Java', async (line, cause) => {
      const failure = { output: expect.stringContaining(cause) };
      expect(await both(line)).toMatchObject({ ours: failure, theirs: failure });
    });

    test.each([
      ['SASL_SSL', 'The listener expects an SSL handshake'],
      ['SASL_PLAINTEXT', 'The listener requires a SASL login, enabled mechanisms are [PLAIN]'],
    ] as const)(
      'a client without settings learns that the listener is %s',
      async (listener, cause) => {
        const address = cluster.at[listener];
        expect((await runTool(`topics --list --bootstrap-server ${address}`)).output).toContain(
          cause,
        );
        const { snapshot, log } = await watch(address);
        await expect.poll(snapshot).toMatchObject({ refusal: expect.stringContaining(cause) });
        expect(log()).toContain(cause);
      },
    );

    test.each([
      ['client', 'exactly_once_v2'],
      ['oauth', 'at_least_once'],
      ['mutual-tls', 'at_least_once'],
    ])('Streams and EFAK work with %s.properties and %s', async (name, guarantee) => {
      const { seen } = await countValues('orders', {
        ...application(`shop-${name}`, name),
        'processing.guarantee': guarantee,
      });
      await expect.poll(seen).toEqual({ counts: { tea: 2, cake: 1 } });
      const { api, snapshot, log } = await watch(addressFor(name), pathOf(name));
      await expect
        .poll(() => api(`groups/shop-${name}`))
        .toMatchObject({ members: 1, lag: expect.any(Number) });
      await expect.poll(snapshot).toMatchObject({ state: 'answering', hiddenQuorum: 'denied' });
      expect(await api('topics/orders/messages')).toMatchObject({ matched: 3 });
      expect(await api('log-dirs')).toMatchObject([{ problem: 'CLUSTER_AUTHORIZATION_FAILED' }]);
      expect(await api('topics/orders/records', { value: 'x' })).toMatchObject({
        message: 'Not authorized to access topics: [orders]',
      });
      expect(log()).not.toContain('-secret');
      expect(seen().failure).toBeUndefined();
    });

    test.each([
      ['payroll', 'shop-denied', /Not authorized to access topics: \[payroll\]/],
      ['orders', 'other', /Could not create topic other-.*Authorization failed/],
    ])('Streams on %s as %s names the denied topic', async (topic, id, cause) => {
      const { seen } = await countValues(topic, application(id, 'client'));
      await expect.poll(() => seen().failure).toMatch(cause);
    });

    test('the manual’s commands run', async () => {
      const blocks = Array.from(
        cluster.manual.matchAll(/```sh\n(.*?)\n```/gs),
        ([, block = '']) => block,
      );
      const command = `exec "${process.execPath}" "${join(projectRoot, 'src/package/bin/brokerlab.ts')}"`;
      const run = (line: string) =>
        start('bash', ['-c', line.replace('npx brokerlab', command)], { cwd: cluster.directory });
      const [list = '', efak, withJaas = '', ...untested] = blocks.flatMap((block) =>
        block.split(/(?<!\\)\n/),
      );
      expect(untested).toEqual([]);
      for (const line of [list, withJaas])
        expect((await run(line).ended).output).toMatch(/^orders\n/);
      const port = await freePort();
      const { child, output, ended } = run(`${efak} --port ${port}`);
      onTestFinished(async () => void (child.kill() && (await ended)));
      await expect.poll(output).toContain('EFAK listens');
      const client = await new EfakClient(`http://127.0.0.1:${port}`).logIn();
      expect(await client.json('/api/clusters/cluster1/topics/orders/messages')).toMatchObject({
        matched: 3,
      });
    });

    test('the manual’s program logs in with a token callback', async () => {
      const cwd = manualProject();
      for (const name of ['count-orders.mjs', 'token.txt', 'ca.pem'])
        cpSync(join(cluster.directory, name), join(cwd, name));
      const { child, output, ended } = start(process.execPath, ['count-orders.mjs'], { cwd });
      await expect.poll(output).toContain('ann 2');
      child.kill('SIGINT');
      expect(await ended).toMatchObject({
        status: 130,
        output: expect.not.stringContaining('WARN'),
      });
    });

    test('a throttle that outlasts request.timeout.ms and the session loses no request', async () => {
      await cluster.asAdmin('topics --create --topic shop-load');
      const settings = `bootstrap.servers=${cluster.at.SASL_SSL} request.timeout.ms=5000`;
      const { output } = await runTool(
        `producer-perf-test --topic shop-load --num-records 2 --record-size 400000 --throughput -1 --producer.config client.properties --producer-props ${settings}`,
        { cwd: cluster.directory },
      );
      expect(output).not.toMatch(/WARN|Exception/);
      expect(await cluster.asAdmin('get-offsets --topic shop-load')).toBe('shop-load:0:2\n');
    });
  },
);
