import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeCommitMetadata, encodeCommitMetadata, progressKey } from './commit-metadata.ts';

function commit(length, valueAt) {
  const progresses = new Map(
    Array.from({ length }, (_, at) => [progressKey(`window-${at}`), valueAt(at)]),
  );
  const sent = { partitionTimeMs: 1, emittedMs: new Map([['store', 7]]), progresses };
  const text = encodeCommitMetadata(sent);
  expect(text.length).toBeLessThanOrEqual(4096);
  return { sent, restored: decodeCommitMetadata(text) };
}

test.each([
  [100, 100],
  [350, 5],
])('%i stream times with %i values are all restored', (length, values) => {
  const { sent, restored } = commit(length, (at) => at % values);
  expect(restored).toEqual(sent);
});

test('a commit keeps the stream times that fit, and warns of the others', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const { sent, restored } = commit(300, (at) => at);
  expect([...restored.progresses].slice(0, 130)).toEqual([...sent.progresses].slice(0, 130));
  expect(warn).toHaveBeenCalledOnce();
});
