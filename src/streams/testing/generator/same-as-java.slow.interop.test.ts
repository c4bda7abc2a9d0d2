import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { Headers, TestRecord } from '../../public-api.ts';
import { findKafkaStreams, javaLibraries, javaProject } from '../streams-process.ts';
import { TextDriver } from '../text-driver.ts';
import { isKnownDifference, withOnePunctuator } from './known-differences.ts';
import { buildTopology } from './operators.ts';
import type { Outputs } from './run-scenario.ts';
import { firstOperators, generateScenario, seedCount } from './scenario.ts';

const found = findKafkaStreams();
if ('reason' in found) process.stderr.write(`skipped: Kafka Streams (${found.reason})\n`);

/** Each once showed a difference: at the limit of a store's retention, or in an order. */
const regressions = [
  ...[40, 276, 419, 520, 635].map((seed) => generateScenario(seed, firstOperators)),
  ...[70, 258, 458, 786].map((seed) => generateScenario(seed)),
];
const scenarios = [
  ...Array.from({ length: seedCount }, (_, seed) => generateScenario(seed)),
  ...regressions,
].map(withOnePunctuator);

describe.skipIf('reason' in found)(
  'a generated topology has the results of Kafka Streams 3.8.0',
  () => {
    let results: readonly { describe: string; output: Outputs; error?: string }[];

    beforeAll(
      () => {
        const folder = mkdtempSync(join(tmpdir(), 'generated-'));
        const classPath = ['-cp', [folder, join(javaLibraries, '*')].join(delimiter)];
        try {
          execFileSync(
            'javac',
            [...classPath, '-d', folder, ...globSync('src/**/*.java', { cwd: javaProject })],
            { cwd: javaProject, stdio: 'pipe' },
          );
          const lines = execFileSync(
            'java',
            [...classPath, 'org.apache.kafka.streams.GeneratedTopologies', folder],
            {
              input: JSON.stringify(scenarios),
              encoding: 'utf8',
              maxBuffer: 1 << 29,
              stdio: 'pipe',
            },
          );
          results = lines
            .trim()
            .split('\n')
            .map((line) => JSON.parse(line));
        } finally {
          rmSync(folder, { recursive: true });
        }
      },
      120_000 + 1000 * seedCount,
    );

    test.for([...scenarios.keys()])('scenario %i', async (number, { annotate }) => {
      const { steps, batches } = scenarios[number]!;
      const java = results[number]!;
      const topology = buildTopology(steps);
      expect(java.error).toBeUndefined();
      expect(String(topology.describe())).toBe(java.describe);
      const driver = new TextDriver(topology);
      for (const [topic, key, value, timestamp] of batches.flat()) {
        const headers = new Headers(timestamp % 2 === 1 ? [{ key: 'odd', value: null }] : []);
        driver.in(topic).pipeInput(new TestRecord(key, value, headers, timestamp));
      }
      for (const [index, [operator]] of steps.entries()) {
        const expected = java.output[`out${index}`] ?? [];
        const ours = driver
          .records(`out${index}`)
          .map((record) => [
            record.key(),
            record.value(),
            record.timestamp(),
            ...[...record.headers()].map(({ key }) => key),
          ]);
        const differs = JSON.stringify(ours) !== JSON.stringify(expected);
        if (differs && isKnownDifference(steps, index, { ours, java: expected })) {
          await annotate(`known difference at ${operator}`);
          return;
        }
        expect(ours, operator).toEqual(expected);
      }
    });
  },
);
