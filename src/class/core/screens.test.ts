import { expect, test } from 'vitest';
import type { LearnerMessage } from '../messages/client-messages.ts';
import { TestClass } from '../testing/test-classroom.ts';

const picture = (data: string): LearnerMessage => ({
  type: 'screen',
  terminal: { name: 'worker1', columns: 80, rows: 24, data },
  file: { path: 'worker1:/home/learner/app.js', text: '<img src=x onerror=alert(1)>' },
});

async function watchedClass() {
  const room = await TestClass.open();
  const instructor = await room.teach();
  const ada = await room.join('Ada');
  const learner = instructor.idOf('Ada');
  return { room, instructor, ada, learner };
}

test('an instructor sees a screen only after consent, and nothing after it has ended', async () => {
  const { instructor, ada, learner } = await watchedClass();
  await ada.say(picture('before'));
  await instructor.say({ type: 'watch', learner });
  expect(ada.last('requested')).toEqual({ type: 'requested', consent: 'watch', by: 'Ms Lin' });
  await ada.say(picture('still before'));
  expect(instructor.all('screen')).toEqual([]);

  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  expect(ada.last('sharing')?.isShared).toBe(true);
  await ada.say(picture('\u001b]52;c;eA==\u0007$ ls'));
  expect(instructor.last('screen')).toMatchObject({
    learner,
    screen: { terminal: { data: '$ ls' }, file: { text: '<img src=x onerror=alert(1)>' } },
  });

  await ada.say({ type: 'allow', consent: 'watch', isAllowed: false });
  await ada.say(picture('after'));
  expect(instructor.all('screen')).toHaveLength(1);
  expect(instructor.last('learner')?.learner.isShared).toBe(false);
});

test('a learner who says no is not watched, and cannot be shared by a consent that nobody asked for', async () => {
  const { instructor, ada, learner } = await watchedClass();
  await instructor.say({ type: 'watch', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: false });
  expect(instructor.last('declined')).toEqual({ type: 'declined', learner, consent: 'watch' });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  expect(ada.last('sharing')?.isShared).not.toBe(true);
});

test('typing needs a second consent and ends after five minutes', async () => {
  const { room, instructor, ada, learner } = await watchedClass();
  const type = (data: string) => instructor.say({ type: 'type', learner, data });
  await instructor.say({ type: 'watch', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  await type('too early');
  await instructor.say({ type: 'ask-keyboard', learner });
  await ada.say({ type: 'allow', consent: 'type', isAllowed: true });
  expect(ada.last('sharing')?.keyboardForMs).toBe(300_000);
  await type('ls\r');
  room.clock.advance(300_000);
  await type('too late');
  expect(ada.all('typed')).toEqual([{ type: 'typed', data: 'ls\r' }]);
});

test('the keyboard is only for the instructor who watches', async () => {
  const { room, instructor, ada, learner } = await watchedClass();
  const colleague = await room.teach('seat-2', 'Mr Ito');
  await instructor.say({ type: 'watch', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  await colleague.say({ type: 'ask-keyboard', learner });
  expect(ada.last('requested')?.consent).toBe('watch');
  await colleague.say({ type: 'type', learner, data: 'x' });
  expect(ada.all('typed')).toEqual([]);
});

test('the class sees a screen after a consent of its own; learners choose to look', async () => {
  const { room, instructor, ada, learner } = await watchedClass();
  const [bo, cleo] = [await room.join('Bo'), await room.join('Cleo')];
  await instructor.say({ type: 'show', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  expect(bo.last('board')?.board.shown).toBeNull();
  await ada.say({ type: 'allow', consent: 'show', isAllowed: true });
  expect(bo.last('board')?.board.shown).toBe('Ada');
  await ada.say(picture('first'));
  await bo.say({ type: 'look', isLooking: true });
  expect(bo.last('screen')?.screen.terminal?.data).toBe('first');
  await ada.say(picture('second'));
  expect(bo.last('screen')?.screen.terminal?.data).toBe('second');
  expect(cleo.all('screen')).toEqual([]);

  await instructor.say({ type: 'show', learner: null });
  expect(cleo.last('board')?.board.shown).toBeNull();
  expect(ada.last('sharing')).toMatchObject({ isShared: false, isShown: false });
});

test('a screen is no longer shared when the instructor has gone', async () => {
  const { instructor, ada, learner } = await watchedClass();
  await instructor.say({ type: 'watch', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  instructor.disconnect();
  expect(ada.last('sharing')?.isShared).toBe(false);
});

test('a browser that reads slowly misses pictures, and one that sends too many is slowed down', async () => {
  const { room, instructor, ada, learner } = await watchedClass();
  await instructor.say({ type: 'watch', learner });
  await ada.say({ type: 'allow', consent: 'watch', isAllowed: true });
  instructor.isSlow = true;
  await ada.say(picture('missed'));
  instructor.isSlow = false;
  for (let n = 0; n < 30; n += 1) await ada.say(picture(`${n}`));
  expect(instructor.all('screen')).toHaveLength(9);
  room.clock.advance(1_000);
  await ada.say(picture('last'));
  expect(instructor.last('screen')?.screen.terminal?.data).toBe('last');
});
