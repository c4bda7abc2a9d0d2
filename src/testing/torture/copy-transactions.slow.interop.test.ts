import { expect, test } from 'vitest';
import { brokerlab } from '../processes/broker-process.ts';
import { findJavaClient } from '../processes/java-client.ts';
import { copyTransactions } from './copy-transactions.ts';

const java = findJavaClient({ fetch: false });
if ('reason' in java) process.stderr.write(`skipped: copying in transactions (${java.reason})\n`);

test.skipIf('reason' in java)(
  'the Java client copies each record once, although brokers are killed',
  async () => {
    if ('reason' in java) return;
    const report = await copyTransactions({ launcher: brokerlab, java, kills: 2 });
    expect(report).toMatchObject({ lost: [], duplicated: [], reordered: [], aborted: [] });
    expect(report.acknowledged).toBeGreaterThan(100);
  },
  400_000,
);
