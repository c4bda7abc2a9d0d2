import { expect, test } from 'vitest';
import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import { VirtualScheduler } from '../../base/host/virtual/virtual-scheduler.ts';
import { Lobby } from './lobby.ts';

function open(perAddressMax: number) {
  const scheduler = new VirtualScheduler(new VirtualClock());
  const lobby = new Lobby(scheduler, perAddressMax);
  const turnedAway: string[] = [];
  const add = (name: string, address = '10.0.0.1') =>
    lobby.add(address, () => turnedAway.push(name));
  return { scheduler, turnedAway, add };
}

test('a connection that does not enter the class is closed after 30 seconds', async () => {
  const { scheduler, turnedAway, add } = open(10);
  add('silent');
  add('learner').dispose();
  await scheduler.advance(30_000);
  expect(turnedAway).toEqual(['silent']);
});

test('connections that stay open without entering keep no learner of the same address out', () => {
  const { turnedAway, add } = open(3);
  for (let n = 0; n < 5; n += 1) add(`flood ${n}`);
  const learner = add('Ada');
  expect(turnedAway).toEqual(['flood 0', 'flood 1', 'flood 2']);
  learner.dispose();
  add('elsewhere', '10.0.0.2');
  add('flood 6');
  expect(turnedAway).not.toContain('Ada');
  expect(turnedAway).toHaveLength(3);
});
