import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeCommitMetadata, encodeCommitMetadata, progressKey } from './commit-metadata.ts';

test('stream times that do not fit into a commit are left out with a warning', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const committed = (length) => {
    const progresses = new Map(
      Array.from({ length }, (_, at) => [progressKey(`window-${at}`), at]),
    );
    const text = encodeCommitMetadata({ partitionTimeMs: 1, emittedMs: new Map(), progresses });
    return [decodeCommitMetadata(text).progresses.size, warn.mock.calls.length];
  };
  expect([committed(100), committed(300)]).toEqual([
    [100, 0],
    [0, 1],
  ]);
});
