import { expect, onTestFinished, test } from 'vitest';
import { addSolved } from '../../drills/drill-progress.ts';
import { solvedStepKey } from '../../drills/solved-step.ts';
import { forgetProgress } from '../../work/progress-store.ts';
import { readTicks } from './ticks.ts';

test('a solved drill is among the steps that a learner is asked to claim', async () => {
  onTestFinished(() => forgetProgress(solvedStepKey.id));
  await addSolved('quota');
  expect(await readTicks()).toContain('drills/solved#quota');
});
