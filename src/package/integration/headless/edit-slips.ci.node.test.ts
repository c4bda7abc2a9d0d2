// Solves a step with one mistake in its program, and reads what Check says.
import { describe, test, vi } from 'vitest';
import { packageRoot } from '../../server/package-root.ts';
import { findLessons } from '../course/find-lessons.ts';
import { createHeadlessLab } from './headless-lab.ts';
import { inCodeLanguage, loadLesson } from './load-lesson.ts';

const sources = findLessons(packageRoot, { include: [], languages: ['en'] });

/** `change` gets the step's solution, and the index after its last edit. */
async function causeAfter(place, code, change, { signal, onTestFinished }) {
  const [id, stepId] = place.split('#');
  const source = sources.find((each) => each.id === id);
  const lesson = inCodeLanguage(await loadLesson(source, 'en', packageRoot), code);
  const lab = createHeadlessLab(lesson);
  onTestFinished(lab.dispose);
  await lab.start();
  const { steps } = lesson.data.lab;
  const at = steps.findIndex((step) => step.id === stepId);
  for (const step of steps.slice(0, at).filter(({ isSkippable }) => !isSkippable))
    await lab.solve(step.id).then(() => lab.check(step.id));
  const { solution } = steps[at];
  const actions = change(solution, solution.findLastIndex((each) => 'edit' in each) + 1);
  // After a mistake, a later command may fail, or wait for ever.
  const patience = AbortSignal.any([signal, AbortSignal.timeout(25_000)]);
  await lab.perform(stepId, actions, patience).catch(() => undefined);
  // Check names no cause while a program is still starting, or a broker is slow. The first one that it names must be right.
  const cause = async () => (await lab.advise(stepId, await lab.check(stepId))).cause;
  return await vi.waitUntil(cause, { timeout: 120_000 });
}

const replacing = (from, to) => (solution, at) =>
  solution.toSpliced(at, 0, {
    edit: solution[at - 1].edit,
    changes: [{ replace: from, with: to }],
  });

const withoutInput = (solution) => solution.filter(({ run = '' }) => !run.includes('producer.sh'));

const withoutEdits = (solution) => solution.filter((each) => !('edit' in each));

/** Makes another edit instead of the solution's. */
const editing = (from, to) => (solution) =>
  solution.map((each) =>
    'edit' in each ? { edit: each.edit, changes: [{ replace: from, with: to }] } : each,
  );

// Six labs share the cores with the other files.
describe.concurrent('the cause', { timeout: 360_000 }, () => {
  test.for([
    [
      '04-streams/04-wordcount-processor#types',
      'typescript',
      replacing("'reportTopic', ", "'reportTopic', str.serializer(), long.serializer(), "),
      /failed at line \d+ with SerializationException/,
    ],
    [
      '00-start/02-producer#key',
      'typescript',
      replacing('key: order', 'key: 1'),
      /Orders.ts failed.* TypeError/,
    ],
    ['00-start/02-producer#key', 'java', withoutEdits, 'Orders.java has not changed since'],
    [
      '00-start/06-bad-records#patience',
      'java',
      editing('"session.timeout.ms", 6000', '"session.timeout.ms", 20000'),
      'has started with `max.poll.interval.ms=6000`',
    ],
    [
      '00-start/03-consumer-groups#task',
      'java',
      replacing(':9092', ':9091'),
      'a warning: Connection to node -1 (worker1:9091)',
    ],
    [
      '04-streams/02-wordcount-dsl#empty-word',
      'typescript',
      withoutInput,
      /nothing has been sent to inputTopic|Send them again/,
    ],
  ])('in %s, in %s', async ([place, code, change, cause], context) => {
    context.expect(await causeAfter(place, code, change, context)).toMatch(cause);
  });
});
