import { expect, test } from 'vitest';
import {
  emptyProgress,
  joinProgress,
  passedSteps,
  savedFileBytesMax,
  withFile,
  withoutPath,
  withPassedStep,
} from './progress.ts';

const lessonId = '01-performance/01-first-run';
const worked = withPassedStep(emptyProgress(lessonId, 'old'), 'broker', 1000);

test('work on a new version hides nothing of an older one', () => {
  const write = (progress, path, content) =>
    withFile(progress, { machine: 'worker1', path, content }, 2000);
  const old = write(write(worked, '/a', 'old'), '/b', 'old');
  const fresh = emptyProgress(lessonId, 'new');
  const current = withPassedStep(write(fresh, '/b', 'new'), 'topic', 5);
  expect(joinProgress(fresh, [current, old])).toMatchObject({
    contentHash: 'new',
    passedAtMs: { broker: 1000, topic: 5 },
    files: { worker1: { '/a': 'old', '/b': 'new' } },
  });
});

test('a deleted folder takes its files along, and no others', () => {
  const files = { worker1: { '/shop/a': '', '/shop/b/c': '', '/shopping': '' } };
  expect(withoutPath({ ...worked, files }, 'worker1', '/shop').files).toEqual({
    worker1: { '/shopping': '' },
  });
});

test('a renamed step keeps its tick, and a step that is gone ticks nothing', () => {
  const both = withPassedStep(worked, 'config', 1000);
  expect([...passedSteps(both, { broker: 'start', config: null })]).toEqual(['start']);
});

test('a file too large to keep is left out', () => {
  const file = { machine: 'worker1', path: '/home/learner/a', content: 'a' };
  expect(withFile(worked, file, 2000).files).toEqual({ worker1: { '/home/learner/a': 'a' } });
  const large = { ...file, content: 'a'.repeat(savedFileBytesMax + 1) };
  expect(withFile(worked, large, 2000)).toBe(worked);
});
