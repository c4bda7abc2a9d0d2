import { expect, test } from 'vitest';
import type { LearnerView } from '../messages/server-messages.ts';
import { resultsOf, toCsv } from './class-results.ts';

const lesson = '00-start/01-first-message';

function learner(name: string, more: Partial<LearnerView>): LearnerView {
  return {
    ...{ id: name, name, number: '007', isOnline: true, isWaiting: false, isShared: false },
    ...{ isKeyboardShared: false, lesson: null, step: null, atStepSinceMs: 0 },
    ...{ passed: [], verified: [], failure: null, failures: [], question: null, hint: null },
    ...more,
  };
}

test('results are a table in which no name is a formula or breaks a row', () => {
  const results = resultsOf([
    learner('Zoe', { failure: { lesson, step: 'write', found: 'nothing', count: 2 } }),
    learner('=cmd|"/c calc"!A1', { passed: [`${lesson}#broker`] }),
    learner('Bo, the "first"', {
      passed: [`${lesson}#broker`, `${lesson}#write`],
      verified: [`${lesson}#write`],
    }),
  ]);
  expect(toCsv(results).split('\r\n')).toEqual([
    'name,lesson,step,result,source,number,submitted',
    `"'=cmd|""/c calc""!A1",${lesson},broker,passed,reported,007,`,
    `"Bo, the ""first""",${lesson},broker,passed,reported,007,`,
    `"Bo, the ""first""",${lesson},write,passed,verified,007,`,
    `Zoe,${lesson},write,failed,reported,007,`,
    '',
  ]);
});
