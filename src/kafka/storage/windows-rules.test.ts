import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NodeFileSystem } from '../../base/host/nodejs/node-file-system.ts';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { VirtualScheduler } from '../../base/host/virtual/virtual-scheduler.ts';
import { silentLogger } from '../../base/logger.ts';
import { windowsStandIn } from '../../package/testing/platform/windows-stand-in.ts';
import { noCodecs } from '../protocol/records/compression.ts';
import { LogCleaner } from './cleaner/log-cleaner.ts';
import { type LogConfig, logConfigDefaults } from './log/log-config.ts';
import { LogManager } from './log-manager.ts';
import { append, batchOf, contentOf } from './testing/log-fixture.ts';

const logDir = 'C:/课程 目录/logs';
const orders = { topic: 'orders', partition: 0, topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' };

async function openOnWindows(config: Partial<LogConfig>) {
  const drive = mkdtempSync(join(tmpdir(), 'brokerlab-'));
  const files = new NodeFileSystem(undefined, windowsStandIn(drive));
  const ports = {
    files,
    clock: new VirtualClock(),
    logger: silentLogger,
    codecs: noCodecs,
    random: new SeededRandom(1),
  };
  const configFor = () => ({ ...logConfigDefaults, ...config });
  const logs = await LogManager.open({ ...ports, logDirs: [logDir], configFor });
  onTestFinished(async () => {
    await logs.shutdown();
    rmSync(drive, { recursive: true });
  });
  return { ...ports, logs, scheduler: new VirtualScheduler(ports.clock) };
}

test('a log is compacted twice and deleted while its files are open', async () => {
  const ports = await openOnWindows({
    segmentBytes: 100,
    cleanupPolicy: ['compact'],
    minCleanableDirtyRatio: 0,
  });
  const { logs, files, clock } = ports;
  const cleaner = new LogCleaner(ports, {
    backoffMs: 1,
    dedupeBufferBytes: 1e6,
    ioMaxBytesPerSecond: 1e12,
  });
  const log = await logs.getOrCreate(orders);
  for (const round of ['abc', 'def']) {
    for (const value of round) log.appendAsLeader(batchOf({ keys: ['k'], values: [value] }), 0);
    log.updateHighWatermark(log.logEndOffset);
    await cleaner.cleanAll();
  }
  expect(await contentOf(log)).toEqual(['4:e', '5:f']);
  await logs.delete(log);
  clock.advance(60_000);
  await logs.tick();
  expect((await files.list(logDir)).filter(({ kind }) => kind === 'directory')).toEqual([]);
});

test('two topics whose names differ only in case never share a folder', async () => {
  const { logs } = await openOnWindows({});
  const first = logs.getOrCreate(orders);
  await expect(logs.getOrCreate({ ...orders, topic: 'Orders' })).rejects.toThrow(
    'upper and lower case',
  );
  expect(append(await first, 'a').kind).toBe('appended');
  expect(logs.liveLogDirs).toEqual([logDir]);
});
