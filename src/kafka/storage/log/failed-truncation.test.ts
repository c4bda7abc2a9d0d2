import { expect, test } from 'vitest';
import { fileError } from '../../../base/error-text.ts';
import { MemoryFileSystem } from '../../../base/host/virtual/memory-file-system.ts';
import { VirtualClock } from '../../../base/host/virtual/virtual-clock.ts';
import { silentLogger } from '../../../base/logger.ts';
import { noCodecs } from '../../protocol/records/compression.ts';
import { logConfigDefaults } from './log-config.ts';
import { PartitionLog } from './partition-log.ts';

test('a truncation on a full disk is reported as a failed disk, because the log is inconsistent', async () => {
  const clock = new VirtualClock();
  const files = new MemoryFileSystem({ clock });
  const errors: unknown[] = [];
  const onStorageError = (_folder: string, error: unknown) => errors.push(error);
  await files.makeDirectory('/orders-0');
  const log = await PartitionLog.open(
    { files, clock, logger: silentLogger, codecs: noCodecs, onStorageError },
    { topic: 'orders', partition: 0, folder: '/orders-0', config: logConfigDefaults },
  );
  files.create = (path) => {
    throw fileError('ENOSPC', path);
  };
  await expect(log.truncateFullyAndStartAt(10)).rejects.toMatchObject({ code: 'ENOSPC' });
  expect(errors).toContainEqual(expect.objectContaining({ code: 'EIO' }));
});
