import { expect, test } from 'vitest';
import { DiskReserve } from './disk-reserve.ts';
import { append, contentOf, logFixture } from './testing/log-fixture.ts';

test.for([
  { freeBytes: 500_000, content: [] },
  { freeBytes: 1_500_000, content: ['0:a'] },
])(
  'a spent reserve gets $freeBytes free bytes before a record does',
  async ({ freeBytes, content }) => {
    const { files, ctx, open } = await logFixture();
    Object.assign(ctx, { reserve: await DiskReserve.open(files, '/data') });
    const log = await open();
    files.capacityBytes = files.usedBytes + freeBytes;
    append(log, 'a');
    expect(await contentOf(log)).toEqual(content);
  },
);
