import { expect, test } from 'vitest';
import { formatGroupMetadata, formatOffsetCommit, formatTransaction } from './log-formatters.ts';

const record = (key: Uint8Array | null) => ({
  offset: 0,
  timestamp: 0,
  key,
  value: null,
  headers: [],
});

// `tools-session.test.ts` compares the text of real records with Kafka's output.
test('records of other topics are left out, and damaged ones are an error of Java', () => {
  for (const format of [formatOffsetCommit, formatGroupMetadata, formatTransaction]) {
    expect(format(record(null))).toBeUndefined();
    expect(format(record(new TextEncoder().encode('hello')))).toBeUndefined();
    expect(() => format(record(Uint8Array.of(0)))).toThrow(
      expect.objectContaining({ javaName: 'java.nio.BufferUnderflowException' }),
    );
  }
});
