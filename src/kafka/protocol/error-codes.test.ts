import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  defaultErrorMessage,
  errorCodeOf,
  errorNameOf,
  errorNames,
  isRetriable,
} from './error-codes.ts';

test('names and codes belong together, without gaps', () => {
  expect(errorNames.map(errorCodeOf)).toEqual(errorNames.map((_, i) => i - 1));
  for (const name of errorNames) expect(errorNameOf(errorCodeOf(name))).toBe(name);
});

test('an unknown code is an unknown server error, as in Kafka', () => {
  expect(errorNameOf(9999)).toBe('UNKNOWN_SERVER_ERROR');
});

test("the messages are those of Kafka's Errors", () => {
  expect(defaultErrorMessage('UNKNOWN_TOPIC_OR_PARTITION')).toBe(
    'This server does not host this topic-partition.',
  );
});

test("every error has Kafka's code and can be retried where Kafka retries it", () => {
  const ours = errorNames.map(
    (name) => `${errorCodeOf(name)} ${name}${isRetriable(name) ? ' retriable' : ''}\n`,
  );
  expect(ours.join('')).toBe(
    readFileSync(new URL('testdata/error-codes.txt', import.meta.url), 'utf8'),
  );
});
