import { expect, test } from 'vitest';
import { stepKeySchema } from '../../../class/work/work-schemas.ts';
import { faultIdOf } from '../../../course/drills/seed.ts';
import { drillsAsLesson, pathOfStep } from './drill-work.ts';

test('each fault can be assigned, and leads each learner to an own drill with that fault', () => {
  const { id, steps } = drillsAsLesson('');
  for (const step of steps) {
    const stepKey = stepKeySchema.parse(`${id}#${step.id}`);
    const seeds = ['00aa', 'f3c1'].map((learner) =>
      Number(pathOfStep(stepKey, learner).split('=')[1]),
    );
    expect(seeds.map(faultIdOf)).toEqual([step.id, step.id]);
    expect(seeds[0]).not.toBe(seeds[1]);
  }
});
