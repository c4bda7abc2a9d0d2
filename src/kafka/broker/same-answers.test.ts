import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { portableCodecs } from '../protocol/records/portable-codecs.ts';
import { WireClient } from '../protocol/testing/wire-client.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { brokerRoutes, controllerRoutes } from './routes.ts';
import { type Answers, formatAnswers, parseAnswers } from './testing/requests/ask-requests.ts';
import { controllerRequests } from './testing/requests/controller-requests.ts';
import {
  knownControllerDenialDifferences,
  knownControllerDifferences,
  knownDenialDifferences,
  knownDifferences,
} from './testing/requests/known-differences.ts';
import {
  askControllerTable,
  askDeniedControllerTable,
  askDeniedTable,
  askedProperties,
  askTable,
  guardedProperties,
  requestTable,
} from './testing/requests/request-table.ts';

/** The responses of Apache Kafka, recorded by `src/kafka/testing/clients/same-answers.slow.interop.test.ts`. */
const recorded = (file: string): Answers =>
  parseAnswers(readFileSync(new URL(`./testdata/${file}`, import.meta.url), 'utf8'));

const listeners = [
  {
    title: 'a broker',
    ask: askTable,
    configure: askedProperties,
    file: 'kafka-3.8.0-answers.txt',
    known: knownDifferences,
  },
  {
    title: 'a controller',
    ask: askControllerTable,
    configure: askedProperties,
    file: 'kafka-3.8.0-controller-answers.txt',
    known: knownControllerDifferences,
  },
  {
    title: 'a broker, to a user without rights,',
    ask: askDeniedTable,
    configure: guardedProperties,
    file: 'kafka-3.8.0-denials.txt',
    known: knownDenialDifferences,
  },
  {
    title: 'a controller, to a user without rights,',
    ask: askDeniedControllerTable,
    configure: guardedProperties,
    file: 'kafka-3.8.0-controller-denials.txt',
    known: knownControllerDenialDifferences,
  },
] as const;

async function ourAnswers({ title, ask, configure }: (typeof listeners)[number]): Promise<Answers> {
  const ports = { port: 29092, controllerPort: 29093 };
  const logDir = '/asked-logs';
  const cluster = await startTestCluster({
    hosts: { 1: 'localhost' },
    properties: { ...configure(ports.port, ports.controllerPort), 'log.dirs': logDir },
    codecs: portableCodecs(),
  });
  const { network } = cluster.client('localhost');
  const port = title.startsWith('a broker') ? ports.port : ports.controllerPort;
  return ask({
    differing: { ...ports, logDir, nowMs: cluster.clock.nowMs() },
    connect: () => WireClient.connect(network, { host: 'localhost', port }),
    run: (work) => cluster.run(work),
    pause: () => cluster.scheduler.advance(50),
  });
}

function only(answers: Answers, keys: readonly string[]): string {
  return formatAnswers(new Map(keys.map((key) => [key, answers.get(key) ?? 'not asked'])));
}

test.each(listeners)(
  '$title responds as Apache Kafka 3.8.0, or the difference is known',
  async (listener) => {
    const { known } = listener;
    const expected = recorded(listener.file);
    const answers = await ourAnswers(listener);
    const different = [...new Set([...expected.keys(), ...answers.keys()])].filter(
      (key) => answers.get(key) !== expected.get(key),
    );
    const isKnown = (key: string) => known.some(([pattern]) => pattern.test(key));
    const unknown = different.filter((key) => !isKnown(key));
    expect(only(answers, unknown)).toBe(only(expected, unknown));
    for (const [pattern, reason] of known) {
      expect(
        different.some((key) => pattern.test(key)),
        `still so: ${reason}`,
      ).toBe(true);
    }
  },
);

test.each([
  ['broker', brokerRoutes, requestTable],
  ['controller', controllerRoutes, controllerRequests],
] as const)(
  'the table has requests for every API that a %s of Apache Kafka 3.8.0 answers too',
  (_, routes, table) => {
    const voterApis = ['AddRaftVoter', 'RemoveRaftVoter', 'UpdateRaftVoter'];
    const advertised = routes.map(({ api }) => api.name);
    expect(Object.keys(table).toSorted()).toEqual(
      advertised.filter((name) => !voterApis.includes(name)).toSorted(),
    );
  },
);
