import { expect, onTestFinished, test } from 'vitest';
import { addSolved } from '../../drills/drill-progress.ts';
import { solvedPlace } from '../../drills/solved-place.ts';
import { forgetProgress } from '../../work/progress-store.ts';
import { readTicks } from './ticks.ts';

test('a solved drill is among the steps that a learner is asked to claim', async () => {
  onTestFinished(() => forgetProgress(solvedPlace.id));
  await addSolved('quota');
  expect(await readTicks()).toContain('drills/solved#quota');
});
