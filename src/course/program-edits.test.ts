import { expect, test } from 'vitest';
import { editsBefore } from './program-edits.ts';

test('returns the earlier edits of a program, for a step that edits it', () => {
  const steps = [
    { id: 'first', solution: [{ run: 'sed -i s/a/b/ ~/A.ts' }, 'sed -i s/a/b/ ~/B.ts'] },
    { id: 'run', solution: ['node ~/A.ts'] },
    { id: 'last', solution: ['sed -i s/b/c/ ~/A.ts'] },
  ];
  const edits = steps.map(({ id }) => editsBefore(steps, id, '/home/learner/A.ts'));
  expect(edits).toEqual([[], undefined, ['sed -i s/a/b/ ~/A.ts']]);
});
