import { crc32 } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { readFile } from '../../../base/file-system.ts';
import type { Logger } from '../../../base/logger.ts';
import { endTransactionBatch } from '../../protocol/records/control-records.ts';
import {
  append,
  batchOf,
  contentOf,
  type LogFixture,
  logFixture,
  logFolder,
} from '../testing/log-fixture.ts';
import type { LogConfig } from './log-config.ts';
import { PartitionLog } from './partition-log.ts';
import type { LogOpenOptions } from './partition-log-types.ts';

const segment0 = `${logFolder}/00000000000000000000.log`;
const index0 = `${logFolder}/00000000000000000000.index`;

async function changeSegment(
  { files }: LogFixture,
  change: (bytes: Uint8Array) => Uint8Array,
): Promise<void> {
  const content = change(await readFile(files, segment0));
  const file = files.create(segment0);
  file.write(0, [content]);
  await file.close();
}

describe('a damaged flushed segment without its index', () => {
  /** Returns a closed log with the segments 0, 2 and 4. */
  async function threeSegments(): Promise<LogFixture> {
    const fixture = await logFixture();
    const log = await fixture.open();
    for (const [i, value] of [...'abcdef'].entries()) {
      if (i === 2 || i === 4) log.roll();
      log.appendAsLeader(batchOf({ values: [value] }), i < 4 ? 1 : 2);
    }
    await log.close();
    return fixture;
  }

  async function damage(fixture: LogFixture, position: number): Promise<void> {
    await changeSegment(fixture, (bytes) => bytes.with(position, bytes.at(position)! ^ 1));
    await fixture.files.remove(index0);
  }

  const later = ['2:c', '3:d', '4:e', '5:f'];

  test.for([
    [{ isCleanShutdown: true }, -1, ['0:a', ...later]],
    [{ recoveryPoint: 2 }, -1, ['0:a', ...later]],
    [{ isCleanShutdown: true }, 30, later],
  ] as const)('is cut, and later segments stay (%#)', async ([start, position, content]) => {
    const fixture = await threeSegments();
    await damage(fixture, position);
    const log = await fixture.open({}, start);
    expect(await contentOf(log)).toEqual(content);
    expect(await contentOf(log, 1)).toEqual(later);
    expect(log.endOffsetFor(1)).toEqual({ epoch: 1, endOffset: 4 });
    await log.close();
    // A recovery of the whole log does not take the gap for damage.
    expect(await contentOf(await fixture.open())).toEqual(content);
  });

  test('ends the log if the recovery point lies within it', async () => {
    const fixture = await threeSegments();
    await damage(fixture, -1);
    const log = await fixture.open({}, { recoveryPoint: 1 });
    expect(await contentOf(log)).toEqual(['0:a']);
  });

  test('does not show an aborted transaction as committed if its marker is cut off', async () => {
    const fixture = await logFixture();
    const before = await fixture.open();
    const producer = { producerId: 5, producerEpoch: 0, baseSequence: 0, isTransactional: true };
    before.appendAsLeader(batchOf({ values: ['aborted'], producer }), 0);
    const place = { baseOffset: 0, partitionLeaderEpoch: 0, timestamp: 0 };
    const marker = endTransactionBatch(place, { type: 'ABORT', coordinatorEpoch: 0 }, producer);
    before.appendAsLeader(marker, 0, 'coordinator');
    before.roll();
    append(before, 'later');
    await before.close();
    await damage(fixture, -1);
    const log = await fixture.open({}, { isCleanShutdown: true });
    expect(log.updateHighWatermark(3)).toBe(3);
    expect(log.lastStableOffset).toBe(0);
  });
});

describe('damage after the last index entry of the active segment', () => {
  const isCleanShutdown = true;

  /** Returns a closed log of three batches, and the warnings that it logs from now on. */
  async function closedLog(config: Partial<LogConfig> = {}) {
    const fixture = await logFixture();
    const log = await fixture.open(config);
    for (const [i, value] of [...'abc'].entries())
      log.appendAsLeader(batchOf({ values: [value], timestamps: [1000 + i] }), 0);
    await log.close();
    const warnings: string[] = [];
    const logger: Logger = {
      log: (level, _source, line) => level === 'WARN' && warnings.push(line),
    };
    const place = { topic: 'test', partition: 0, folder: logFolder, config: log.config };
    const open = (start: Partial<LogOpenOptions>) =>
      PartitionLog.open({ ...fixture.ctx, logger }, { ...place, ...start });
    return { fixture, warnings, open, batchBytes: log.sizeBytes / 3 };
  }

  const cutWarning = (offset: number, lostBytes: number) =>
    `Corruption found in segment 0, truncating to offset ${offset} (${lostBytes} bytes of ${segment0})`;

  test.for([true, false])('is cut with warnings (clean shutdown: %s)', async (isCleanShutdown) => {
    const { fixture, warnings, open, batchBytes } = await closedLog();
    await changeSegment(fixture, (bytes) => bytes.fill(0, 2 * batchBytes));
    expect(await contentOf(await open({ isCleanShutdown }))).toEqual(['0:a', '1:b']);
    expect(warnings).toEqual([
      expect.stringContaining(
        `Found invalid messages in log segment ${segment0} at byte offset ${2 * batchBytes}`,
      ),
      cutWarning(2, batchBytes),
    ]);
  });

  test('in the indexed batch itself, the offsets before it are not used again', async () => {
    const { fixture, warnings, open, batchBytes } = await closedLog({ indexIntervalBytes: 1 });
    await changeSegment(fixture, (bytes) => bytes.subarray(0, -1));
    const log = await open({ isCleanShutdown });
    expect(log.logEndOffset).toBe(2);
    expect(warnings).toEqual([cutWarning(2, batchBytes - 1)]);
    expect(await log.offsetOfMaxTimestamp()).toMatchObject({ offset: 1 });
    append(log, 'd');
    expect(await contentOf(log)).toEqual(['0:a', '1:b', '2:d']);
  });

  test('a message of format 0 is no damage: it is refused and stays', async () => {
    const { fixture, open } = await closedLog();
    // Magic, attributes, a null key and the value 'a'.
    const body = Buffer.from('0000ffffffff0000000161', 'hex');
    const head = Buffer.alloc(16);
    head.writeInt32BE(4 + body.length, 8);
    head.writeUInt32BE(crc32(body), 12);
    const message = new Uint8Array([...head, ...body]);
    await changeSegment(fixture, () => message);
    await expect(open({ isCleanShutdown })).rejects.toThrow(/format v0 are not supported/);
    expect(await readFile(fixture.files, segment0)).toEqual(message);
  });

  test('without damage, nothing is logged', async () => {
    const { warnings, open } = await closedLog();
    await (await open({ isCleanShutdown })).truncateTo(1);
    expect(warnings).toEqual([]);
  });
});
