import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import { NodeNetwork } from '../../../base/host/nodejs/node-network.ts';
import { findApacheKafka } from '../../../testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../../testing/processes/broker-process.ts';
import { formatAnswers } from '../../broker/testing/requests/ask-requests.ts';
import {
  askControllerTable,
  askDeniedControllerTable,
  askDeniedTable,
  askedProperties,
  askTable,
  guardedProperties,
} from '../../broker/testing/requests/request-table.ts';
import { WireClient, WireClosedError } from '../../protocol/testing/wire-client.ts';

const found = findApacheKafka({ fetch: false });
if ('reason' in found) {
  process.stderr.write(`skipped: the answers of Apache Kafka (${found.reason})\n`);
}

/** Kafka does not respond to some requests. */
function tooLate(): Promise<never> {
  return new Promise((_, reject) => {
    setTimeout(() => reject(new WireClosedError('no answer in time')), 5_000).unref();
  });
}

/**
 * Records the responses with which `src/kafka/broker/same-answers.test.ts` compares ours. `-u` updates them.
 * Each table needs a fresh node.
 */
describe.skipIf('reason' in found).each([
  ['broker', 'every client', askTable, askedProperties],
  ['controller', 'every client', askControllerTable, askedProperties],
  ['broker', 'a user without rights', askDeniedTable, guardedProperties],
  ['controller', 'a user without rights', askDeniedControllerTable, guardedProperties],
] as const)('the %s listener of Apache Kafka 3.8.0, for %s', (listener, user, ask, configure) => {
  const kind = user === 'every client' ? 'answers' : 'denials';
  const file = `kafka-3.8.0-${listener === 'broker' ? '' : 'controller-'}${kind}.txt`;
  let apache: BrokerProcess;
  const ports = { port: 0, controllerPort: 0 };

  beforeAll(async () => {
    if ('reason' in found) return;
    Object.assign(ports, { port: await freePort(), controllerPort: await freePort() });
    const properties = configure(ports.port, ports.controllerPort);
    apache = BrokerProcess.format(apacheKafkaLauncher(found), ports.port, properties);
    await apache.restart();
  }, 120_000);

  afterAll(() => apache?.dispose(), 60_000);

  test('answers the table of requests as recorded', async () => {
    const port = listener === 'broker' ? ports.port : ports.controllerPort;
    const answers = await ask({
      differing: { ...ports, logDir: apache.logDir, nowMs: Date.now() },
      connect: () => WireClient.connect(new NodeNetwork(), { host: 'localhost', port }),
      run: (work) => Promise.race([work, tooLate()]),
      pause: () => new Promise((resolve) => setTimeout(resolve, 50)),
    });
    await expect(formatAnswers(answers)).toMatchFileSnapshot(`../../broker/testdata/${file}`);
  }, 600_000);
});
