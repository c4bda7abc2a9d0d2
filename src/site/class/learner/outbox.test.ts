import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { lesson, TestClass } from '../../../class/testing/test-classroom.ts';
import { ItemStorage } from '../../../testing/browser/item-storage.ts';
import { Outbox } from './outbox.ts';

beforeEach(() => void vi.useFakeTimers().stubGlobal('localStorage', new ItemStorage()));
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test('100 checks of a closed tab arrive once and in order, through two tabs and a lost response', async () => {
  const offline = new Outbox('ada', async () => 'lost');
  for (let n = 1; n <= 100; n += 1)
    offline.add({ type: 'checked', lesson, step: 'read', passed: false, found: `${n}` });
  expect(new Outbox('bo', async () => 'lost').unsent.value).toEqual([]);

  const klass = await TestClass.open();
  const ada = await klass.join('Ada');
  const flushes = (['lost', 'stored', 'stored'] as const).map((outcome) =>
    new Outbox('ada', async (message) => {
      klass.clock.advance(80);
      await ada.say(message);
      return outcome;
    }).flush(),
  );
  await vi.advanceTimersByTimeAsync(60_000);
  await Promise.all(flushes);
  expect((await klass.teach()).last('teaching')?.learners).toMatchObject([
    { failure: { count: 100, found: '100' } },
  ]);
  expect(Object.keys(localStorage)).toEqual([]);
});
