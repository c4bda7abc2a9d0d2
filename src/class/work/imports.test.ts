import { expect, test } from 'vitest';
import { lesson } from '../testing/test-classroom.ts';
import { dayMs, filesWith, hourMs, TestTerm } from '../testing/test-term.ts';
import { importsMax } from './work-limits.ts';

const [a, b] = [`${lesson}#a`, `${lesson}#b`];

/** Imports a file with both steps for Ada, and returns the submission's id. */
async function importFile(term: TestTerm, text = 'of Bo', doneAtMs?: number): Promise<string> {
  const savedAtMs = term.clock.nowMs() - 5;
  const passes = [{ kind: 'passed', atMs: doneAtMs ?? savedAtMs, isAided: false }] as const;
  const outcome = await term.instructor.ask({
    type: 'import-hand-in',
    ...term.work(),
    replaces: (await term.grade())?.handIn?.id ?? null,
    savedAtMs,
    facts: { [a]: passes, [b]: passes },
    files: { [lesson]: filesWith(text) },
  });
  return outcome === 'stored' ? (await term.grade())!.handIn!.id : String(outcome);
}

function withdraw(term: TestTerm, handIn: string): Promise<unknown> {
  return term.instructor.ask({ type: 'withdraw-import', ...term.work(), handIn });
}

async function recheck(term: TestTerm, passed: boolean): Promise<void> {
  const handIn = (await term.grade())!.handIn!.id;
  const results = [{ place: a, passed, found: '' }];
  await term.instructor.ask({ type: 'recheck', ...term.work(), handIn, results });
}

test('a withdrawn import leaves no grade and no file, and the learner’s browser is told', async () => {
  const term = await TestTerm.open({});
  const before = await term.view('Ada');
  const id = await importFile(term);
  expect((await term.grade())?.points).toBe(20);
  expect(await withdraw(term, id)).toBe('stored');
  expect(await withdraw(term, id)).toBe('conflict');
  await term.start();
  expect(await term.view('Ada')).toEqual(before);
  expect(await term.blobs.get({ id, offset: 0, bytes: 0 })).toBeUndefined();
  expect((await term.signIn()).last('joined')).toMatchObject({ passed: [], withdrawn: [a, b] });
});

test.each([
  [true, 'first'],
  [true, 'last'],
  [false, 'first'],
  [false, 'last'],
])(
  'the learner’s own work is back with its Re-check (passed: %s) and mark, if the %s of two imports goes first',
  async (passed, first) => {
    const term = await TestTerm.open({});
    await term.pass('a');
    await term.submit('own');
    await recheck(term, passed);
    await term.instructor.ask({ type: 'grade', ...term.work(), points: 7, comment: 'ok' });
    const before = await term.grade();
    const ids = [];
    for (const text of ['of Bo', 'of Cy']) {
      ids.push(await importFile(term, text));
      await recheck(term, !passed);
    }
    for (const id of first === 'first' ? ids : ids.toReversed()) await withdraw(term, id);
    expect(await term.grade()).toEqual(before);
  },
);

test('a mark for the withdrawn file stops counting, and stays among the earlier marks', async () => {
  const term = await TestTerm.open({});
  await term.pass('a');
  await term.submit('own');
  const id = await importFile(term);
  await term.instructor.ask({ type: 'grade', ...term.work(), points: 19, comment: 'Good, Bo' });
  await withdraw(term, id);
  await term.start();
  const grade = await term.grade();
  expect(grade).toMatchObject({ points: 10, isOverridden: false, comment: '' });
  expect(grade?.marker).toBeUndefined();
  expect(grade?.earlierMarks).toMatchObject([{ points: 19, comment: 'Good, Bo' }]);
});

test('an accepted time of the withdrawn file does not excuse the learner’s own late step', async () => {
  const term = await TestTerm.open({});
  const doneAtMs = term.clock.nowMs() + hourMs;
  term.clock.advance(dayMs + hourMs);
  const id = await importFile(term, 'of Bo', doneAtMs);
  await term.instructor.ask({ type: 'accept-times', ...term.work(), isAccepted: true });
  expect((await term.grade())?.points).toBe(20);
  await withdraw(term, id);
  await importFile(term, 'own', doneAtMs - 1);
  expect(await term.grade()).toMatchObject({ points: 16, earnedIfAccepted: 20 });
});

test('the failure of a withdrawn file does not make the learner’s next submission late', async () => {
  const term = await TestTerm.open({});
  await term.pass('a');
  const id = await importFile(term);
  await recheck(term, false);
  term.clock.advance(dayMs + hourMs);
  await term.submit('own');
  await recheck(term, true);
  expect((await term.grade())?.penalty).toBe(2);
  await withdraw(term, id);
  expect(await term.grade()).toMatchObject({ points: 10, sources: ['rechecked', null] });
});

test('an import can be withdrawn after many submissions and a restore', async () => {
  const term = await TestTerm.open({});
  await importFile(term);
  for (let n = 0; n < 12; n++) await term.submit(`own ${n}`);
  await term.restoreElsewhere();
  const imported = (await term.grade())!.earlierHandIns!.find(({ isImported }) => isImported)!;
  expect(await withdraw(term, (await term.grade())!.handIn!.id)).toBe('conflict');
  expect(await withdraw(term, imported.id)).toBe('stored');
  expect(await term.grade()).toMatchObject({ points: 0, handIn: { isImported: false } });
});

test('an import in a log of format 2 opens, and is withdrawn with its passes', async () => {
  const term = await TestTerm.open({});
  await term.pass('a');
  term.clock.advance(hourMs);
  const id = await importFile(term);
  const records = JSON.stringify(await Array.fromAsync(term.log.read()), (key, value) => {
    if (key === 'format') return 2;
    return key === 'importId' || key === 'beforeImport' ? undefined : value;
  });
  await term.log.restart(JSON.parse(records));
  await term.start();
  expect((await term.grade())?.points).toBe(20);
  await withdraw(term, id);
  expect(await term.grade()).toMatchObject({ sources: ['reported', null], handIn: null });
});

test('a learner has a limited number of imports in an assignment', async () => {
  const term = await TestTerm.open({});
  for (let n = 0; n < importsMax; n++) await importFile(term);
  expect(await importFile(term)).toBe('too-large');
});
