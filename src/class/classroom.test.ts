import { expect, test } from 'vitest';
import { startTestCluster, type TestCluster } from '../kafka/testing/cluster.ts';
import { openEventTopic } from './event-log/event-topic.ts';
import { KafkaEventLog } from './event-log/kafka-event-log.ts';
import { lesson, MemoryLog, TestClass } from './testing/test-classroom.ts';

test('the instructor sees two learners join, pass a step and get stuck', async () => {
  const klass = await TestClass.open();
  const instructor = await klass.teach();
  const ada = await klass.join('Ada');
  const bo = await klass.join('博');
  await ada.say({ type: 'at', lesson, step: 'broker' });
  await ada.say({ type: 'checked', lesson, step: 'broker', passed: true, found: '12 Kafka' });
  for (const found of ['nothing', 'still nothing']) {
    await bo.say({ type: 'checked', lesson, step: 'broker', passed: false, found });
  }
  const views = instructor.all('learner').map(({ learner }) => learner);
  expect(views.findLast(({ name }) => name === 'Ada')).toMatchObject({
    isOnline: true,
    lesson,
    step: 'broker',
    passed: [`${lesson}#broker`],
    failure: null,
  });
  const stuck = views.findLast(({ name }) => name === '博');
  expect(stuck?.failure).toEqual({ lesson, step: 'broker', found: 'still nothing', count: 2 });
  expect(stuck?.failures).toEqual([
    { place: `${lesson}#broker`, found: 'still nothing', count: 2 },
  ]);
});

test('one instructor claims a question and answers it, and it disappears', async () => {
  const klass = await TestClass.open();
  const instructor = await klass.teach();
  const colleague = await klass.teach('seat-2', 'Mr Ito');
  const ada = await klass.join('Ada');
  await ada.say({ type: 'ask', question: 'Where is the log?', id: 'q1' });
  expect(ada.last('stored')?.id).toBe('q1');
  const learner = instructor.idOf('Ada');
  await colleague.say({ type: 'claim', learner });
  expect(instructor.last('learner')?.learner.question).toMatchObject({
    text: 'Where is the log?',
    claimedBy: 'Mr Ito',
  });
  await instructor.say({ type: 'resolve', learner });
  expect(instructor.last('learner')?.learner.question).toBeNull();
  expect(ada.last('answered')).toBeDefined();
});

test('a learner comes back with the token, also after the server was killed', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const instructor = await klass.teach();
  const ada = await klass.join('Ada');
  await instructor.say({ type: 'announce', text: 'Five minutes' });
  const check = { type: 'checked', lesson, step: 'broker', passed: false, found: 'no' } as const;
  await ada.say({ ...check, id: 'c1' });
  const token = ada.last('joined')?.token ?? '';

  const restarted = await TestClass.open(log);
  expect(restarted.classroom.joinCode).toBe(klass.classroom.joinCode);
  const again = restarted.browser();
  await again.say({ type: 'resume', token });
  expect(again.last('joined')?.name).toBe('Ada');
  expect(again.last('board')?.board.announcement).toBe('Five minutes');
  // The browser did not hear that its check was stored, and repeats it. It counts once.
  await again.say({ ...check, id: 'c1' });
  expect(again.last('stored')?.id).toBe('c1');
  const successor = await restarted.teach();
  expect(successor.last('teaching')?.learners).toMatchObject([
    { name: 'Ada', isOnline: true, failure: { count: 1 } },
  ]);
});

test('a removed learner is disconnected, and the token is invalid', async () => {
  const klass = await TestClass.open();
  const instructor = await klass.teach();
  const ada = await klass.join('Ada');
  const token = ada.last('joined')?.token ?? '';
  await instructor.say({ type: 'remove', learner: instructor.idOf('Ada') });
  expect(ada.last('removed')).toBeDefined();
  await ada.say({ type: 'resume', token });
  expect(ada.last('refused')?.reason).toBe('unknown-token');
});

test('a purge erases all learners, also for the next server', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const instructor = await klass.teach();
  const learners = [await klass.join('Ada'), await klass.join('Bo')];
  await instructor.say({ type: 'purge' });
  for (const learner of learners) expect(learner.last('removed')).toBeDefined();
  const successor = await (await TestClass.open(log)).teach();
  expect(successor.last('teaching')?.learners).toEqual([]);
});

test('the event log forgets a learner who leaves, and keeps the others', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const [ada, bo] = [await klass.join('Ada'), await klass.join('Bo')];
  await bo.say({ type: 'checked', lesson, step: 'broker', passed: true, found: '' });
  await ada.say({ type: 'ask', question: 'A private matter' });
  await ada.say({ type: 'leave' });
  await klass.scheduler.advance(60_000);
  expect(JSON.stringify(log.events)).not.toMatch(/Ada|private/);

  const restarted = await TestClass.open(log);
  const instructor = await restarted.teach();
  expect(instructor.last('teaching')?.learners).toMatchObject([
    { name: 'Bo', passed: [`${lesson}#broker`] },
  ]);
});

test('learners who were inactive for 30 days are forgotten when the class opens', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  await klass.join('Ada');
  klass.clock.advance(20 * 86_400_000);
  await klass.join('Bo');
  klass.clock.advance(20 * 86_400_000);
  const restarted = await TestClass.open(log, {}, klass.clock);
  const instructor = await restarted.teach();
  expect(instructor.last('teaching')?.learners).toMatchObject([{ name: 'Bo' }]);
  expect(JSON.stringify(log.events)).not.toContain('Ada');
});

test('200 learners in one class, whose events are in a topic of Kafka', async () => {
  const cluster = await startTestCluster();
  const log = await cluster.run(openLog(cluster));
  const klass = await cluster.run(TestClass.open(log));
  const instructor = await cluster.run(klass.teach());
  const names = Array.from({ length: 200 }, (_, n) => `Learner ${n}`);
  const learners = await cluster.run(Promise.all(names.map((name) => klass.join(name))));
  const passing = learners.map((learner) =>
    learner.say({ type: 'checked', lesson, step: 'broker', passed: true, found: '' }),
  );
  await cluster.run(Promise.all(passing));
  const passed = instructor.all('learner').filter(({ learner }) => learner.passed.length === 1);
  expect(passed).toHaveLength(200);
  await cluster.run(learners[7]?.say({ type: 'leave' }) ?? Promise.resolve());

  await cluster.run(log.close());
  const reopened = await cluster.run(openLog(cluster));
  // When the class opens, it rewrites the log without learners who have left.
  await cluster.run(TestClass.open(reopened));
  await cluster.run(reopened.close());
  const restarted = await cluster.run(cluster.run(openLog(cluster)).then(TestClass.open));
  const successor = await restarted.teach();
  expect(successor.last('teaching')?.learners).toHaveLength(199);
  await cluster.stop();
});

async function openLog(cluster: TestCluster): Promise<KafkaEventLog> {
  const topic = { bootstrapServers: cluster.bootstrap, topic: 'classroom' };
  await openEventTopic(cluster.client(), topic, 1);
  return new KafkaEventLog(cluster.client(), topic, 0);
}

test('the class opens a cluster for everybody, keeps it over a restart and disconnects who has left', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const instructor = await klass.teach();
  const ada = await klass.join('Ada');
  await instructor.say({ type: 'cluster', isOpen: true });
  expect(instructor.last('room')?.room.hasCluster).toBe(true);
  expect(ada.last('cluster')).toEqual({ type: 'cluster', isOpen: true });

  const restarted = await TestClass.open(log);
  expect(restarted.cluster.calls).toEqual(['open']);
  const bo = await restarted.join('Bo');
  expect(bo.last('cluster')).toEqual({ type: 'cluster', isOpen: true });
  const id = restarted.classroom.learnerOf(bo.last('joined')?.token ?? '')?.id;
  await bo.say({ type: 'leave' });
  expect(restarted.cluster.calls).toEqual(['open', `disconnect ${id}`]);
});

test('a cluster that does not start leaves the class as it was', async () => {
  const klass = await TestClass.open();
  const instructor = await klass.teach();
  klass.cluster.isBroken = true;
  await instructor.say({ type: 'cluster', isOpen: true });
  expect(instructor.last('cluster-failed')).toBeDefined();
  klass.cluster.isBroken = false;
  await instructor.say({ type: 'cluster', isOpen: true });
  expect(instructor.last('room')?.room.hasCluster).toBe(true);
});

test('a running class forgets inactive learners, and its code expires with the last one', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log, { retentionMs: 86_400_000 });
  const { joinCode } = klass.classroom;
  const ada = await klass.join('Ada');
  await klass.scheduler.advance(26 * 3_600_000);
  expect(ada.last('removed')).toBeDefined();
  expect(JSON.stringify(log.events)).not.toContain('Ada');
  expect(klass.cluster.calls).toEqual([expect.stringContaining('disconnect')]);
  expect(klass.classroom.joinCode).not.toBe(joinCode);
});

test('an active learner keeps a verified step when Kafka deletes the oldest events', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const ada = await klass.join('Ada');
  klass.cluster.done.add(`Ada ${lesson}#read`);
  for (const step of ['write', 'read'])
    await ada.say({ type: 'checked', lesson, step, passed: true, found: '' });
  await klass.scheduler.advance(600_000);
  const oldest = new Set(log.events);
  await klass.scheduler.advance(2 * 3_600_000);
  log.events = log.events.filter((event) => !oldest.has(event));
  const instructor = await (await TestClass.open(log, {}, klass.clock)).teach();
  expect(instructor.last('teaching')?.learners).toMatchObject([
    { name: 'Ada', verified: [`${lesson}#read`] },
  ]);
});

test('the log of a busy class stays short, and every check still counts', async () => {
  const log = new MemoryLog();
  const klass = await TestClass.open(log);
  const ada = await klass.join('Ada');
  for (let n = 0; n < 2_500; n += 1) {
    klass.clock.advance(100);
    await ada.say({ type: 'checked', lesson, step: 'read', passed: false, found: '' });
  }
  expect(log.events.length).toBeLessThan(1_100);
  const instructor = await (await TestClass.open(log, {}, klass.clock)).teach();
  expect(instructor.last('teaching')?.learners).toMatchObject([{ failure: { count: 2_500 } }]);
});
