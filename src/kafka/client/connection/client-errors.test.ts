import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import { BrokerError } from './client-errors.ts';

/** Each error code of Kafka 3.8.0 with its Java exception, and whether clients retry it. */
const recorded = readFileSync(
  new URL('../testdata/java-exceptions-3.8.0.txt', import.meta.url),
  'utf8',
);

test('every error code has the name of its Java exception', () => {
  const ours = recorded
    .trim()
    .split('\n')
    .map((line) => {
      const code = line.split(' ')[0] as ErrorCode;
      const { javaName, isRetriable } = new BrokerError(code);
      return `${code} ${javaName.replace('org.apache.kafka.common.errors.', '')} ${isRetriable}`;
    });
  expect(`${ours.join('\n')}\n`).toBe(recorded);
});
