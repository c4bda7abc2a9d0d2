import { expect, test } from 'vitest';
import { sleep } from '../../base/scheduler.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { ClassroomServers, type ReturningLearner, secret } from '../testing/classroom-servers.ts';
import { lesson } from '../testing/test-classroom.ts';
import { ClassAssignor } from './class-assignor.ts';
import { KafkaBlobStore } from './kafka-blob-store.ts';

/** Two servers, which lead one class each, and a learner in both classes. */
async function openSchool() {
  const cluster = await startTestCluster();
  const school = new ClassroomServers(cluster, 2);
  const a = await cluster.run(school.start('a'));
  const b = await cluster.run(school.start('b'));
  const leads = (server: typeof a, classNumber: number) =>
    server.classes.classroom(classNumber) !== undefined;
  await cluster.until(() =>
    [0, 1].every((classNumber) => leads(a, classNumber) !== leads(b, classNumber)),
  );
  const room = leads(a, 0) ? 0 : 1;
  const learner = await cluster.run(school.join(room, 'Ada'));
  const other = await cluster.run(school.join(1 - room, 'Bo'));
  const failures = async (of: number) => {
    const { learners } = (await cluster.run(school.teach(of))).last('teaching') ?? {};
    return learners?.map(({ name, failure }) => `${name} ${failure?.count ?? 0}`);
  };
  return { cluster, school, a, b, room, learner, other, failures, leads };
}

async function failMany(learner: ReturningLearner, from: number, to: number): Promise<void> {
  for (let n = from; n < to; n += 1) await learner.fail(`check ${n}`);
}

test('when a server dies, the other one continues its class, and no event is lost', async () => {
  const { cluster, school, a, b, room, learner, other, failures, leads } = await openSchool();
  await cluster.run(failMany(learner, 0, 5));
  const late = failMany(learner, 5, 10);
  school.pause(a);
  // The class of the other server does not notice it.
  await cluster.run(failMany(other, 0, 3));
  await cluster.until(() => leads(b, room), 15_000);
  await cluster.run(late);
  expect(await failures(room)).toEqual(['Ada 10']);
  expect(await failures(1 - room)).toEqual(['Bo 3']);
  expect(b.classes.servers).toEqual([b.url]);
  expect(b.classes.isServer(a.url)).toBe(true);
});

test('a server below a base path is known by its origin', () => {
  const assignor = new ClassAssignor('http://a.test:81/kafka/');
  const origins = ['http://a.test:81', 'http://a.test:8', 'http://a.test'];
  expect(origins.map((origin) => assignor.isKnown(origin))).toEqual([true, false, false]);
});

test('a third server gets one of four classes, and the other classes stay', () => {
  const member = (...classes) => ({
    owned: classes.map((partition) => ({ topic: 't', partition })),
  });
  const members = new Map(Object.entries({ a: member(0, 1), b: member(2, 3), c: member() }));
  const assigned = new ClassAssignor('http://a.test').assign(members, new Map([['t', 4]]));
  const classes = [...assigned.values()].map((own) => own.map(({ partition }) => partition));
  expect(classes).toEqual([[0, 1], [2], [3]]);
});

test('a server that wakes up after a pause writes nothing to the class that it has lost', async () => {
  const { cluster, school, a, b, room, learner, failures, leads } = await openSchool();
  await cluster.run(failMany(learner, 0, 5));
  const late = failMany(learner, 5, 10);
  school.pause(a);
  await cluster.until(() => leads(b, room), 15_000);
  school.resume(a);
  await cluster.run(late);
  await cluster.run(failMany(learner, 10, 20));
  // Both lead one class again.
  await cluster.until(() => [0, 1].every((each) => leads(a, each) !== leads(b, each)), 30_000);
  expect(await failures(room)).toEqual(['Ada 20']);
});

test('a server that cannot reach Kafka closes its class, and learners continue with the other one', async () => {
  const { cluster, school, a, b, room, learner, failures, leads } = await openSchool();
  school.cutOff(a);
  await cluster.run(failMany(learner, 0, 5));
  expect(leads(a, room)).toBe(false);
  expect(leads(b, room)).toBe(true);
  cluster.network.heal();
  await cluster.run(failMany(learner, 5, 10));
  expect(await failures(room)).toEqual(['Ada 10']);
});

test('a server that closes hands its class over at once', async () => {
  const { cluster, a, b, room, learner, failures, leads } = await openSchool();
  await cluster.run(failMany(learner, 0, 5));
  await cluster.run(a.classes.close());
  await cluster.until(() => leads(b, room), 4_000);
  await cluster.run(failMany(learner, 5, 10));
  expect(await failures(room)).toEqual(['Ada 10']);
});

test('when the port of a server closes, its class moves long before its session times out', async () => {
  const { cluster, school, a, b, room, leads } = await openSchool();
  const port = await cluster.run(
    cluster.client('a').network.listen({ host: '', port: 80 }, (probe) => probe.dispose()),
  );
  await cluster.run(sleep(cluster.scheduler, 1_000));
  expect(leads(a, room)).toBe(true);
  school.pause(a);
  port.dispose();
  await cluster.run(sleep(cluster.scheduler, 2_000));
  expect(leads(b, room)).toBe(true);
});

test('a class that the owner adds gets a leader, and the other classes keep their codes', async () => {
  const { cluster, school, a, b, leads, failures } = await openSchool();
  const codeOf = async (classNumber: number) =>
    (await cluster.run(school.teach(classNumber))).last('teaching')?.room.code;
  const codes = [await codeOf(0), await codeOf(1)];
  const owner = await cluster.run(school.enter(0, { type: 'own', token: secret, room: 0 }));
  expect(await cluster.run(owner.ask({ type: 'add-class' }))).toBe(2);
  await cluster.until(() => leads(a, 2) || leads(b, 2), 30_000);
  await cluster.run(failMany(await cluster.run(school.join(2, 'Cy')), 0, 2));
  expect(await failures(2)).toEqual(['Cy 2']);
  expect([a.classes.classCount, b.classes.classCount]).toEqual([3, 3]);
  expect([await codeOf(0), await codeOf(1)]).toEqual(codes);
});

test('deleting one of 100 classes makes room for another, with a new number', async () => {
  const cluster = await startTestCluster();
  const school = new ClassroomServers(cluster, 100);
  const { classes } = await cluster.run(school.start('a'));
  await expect(cluster.run(classes.addClass())).rejects.toThrow('too-many-classes');
  const owner = await cluster.run(school.enter(7, { type: 'own', token: secret, room: 7 }));
  await cluster.run(owner.ask({ type: 'delete-class' }));
  expect(await cluster.run(classes.addClass())).toBe(100);
  await cluster.until(() => classes.classroom(100) !== undefined, 30_000);
  const { joinCode: code, linkToken: token } = classes.classroom(100);
  expect(classes.classOf({ type: 'join', code }, '')).toBe(100);
  expect(classes.classOf({ type: 'teach', token }, '')).toBe(100);
  await cluster.run(school.join(100, 'Ada'));
  expect((await cluster.run(school.teach(100))).last('teaching').learners).toHaveLength(1);
  await expect(cluster.run(classes.addClass())).rejects.toThrow('too-many-classes');
});

test('learners expire while all servers are stopped, but their class does not', async () => {
  const cluster = await startTestCluster();
  const school = new ClassroomServers(cluster, 1);
  const first = await cluster.run(school.start('a'));
  await cluster.run(school.join(0, 'Ada'));
  const assignment = {
    id: 'a1',
    title: 'A',
    steps: [`${lesson}#read`],
    points: 10,
    dueAtMs: null,
    countsHelped: false,
  };
  await cluster.run((await cluster.run(school.teach(0))).ask({ type: 'assign', assignment }));
  await cluster.run(first.classes.close());
  await cluster.stop();
  cluster.clock.advance(3 * 86_400_000);
  await cluster.start();
  // The broker applies retention every five minutes.
  await cluster.scheduler.advance(360_000);
  await cluster.run(school.start('b'));
  expect((await cluster.run(school.teach(0))).last('teaching')).toMatchObject({
    learners: [],
    room: { assignments: [assignment] },
  });
});

test('files that a crash left without an event are swept, and those of learners stay', async () => {
  const { cluster, school, room } = await openSchool();
  const code = (await cluster.run(school.teach(room))).last('teaching')!.room.code;
  const cy = await cluster.run(school.enter(room, { type: 'join', code, name: 'Cy' }));
  const files = { worker1: { '/a.ts': 'in use' } };
  await cluster.run(cy.ask({ type: 'save-files', lesson, base: null, files }));
  const topic = { bootstrapServers: cluster.bootstrap, topic: 'classroom' };
  const crashed = new KafkaBlobStore(cluster.client(), topic);
  const orphan = await cluster.run(crashed.of(room).put('orphan'));
  // Neither server can know whether the other one's class uses it.
  const ofOlderRelease = await cluster.run(crashed.put('older'));
  await cluster.scheduler.advance(310_000);
  let left: readonly string[] = [];
  const look = new KafkaBlobStore(cluster.client('third', 77), topic);
  await cluster.run(
    look.sweep(async (ids) => {
      left = ids;
      return [];
    }),
  );
  expect(left).not.toContain(orphan.id);
  expect(left).toEqual([cy.last('saved')!.versions[lesson], ofOlderRelease.id]);
  await cluster.run(Promise.all([crashed.close(), look.close()]));
});
