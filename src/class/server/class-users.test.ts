import { expect, onTestFinished, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { describeScramCredentials } from '../../kafka/client/admin/scram-admin.ts';
import { startKafka } from '../../kafka/embedded/start-kafka.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { ClassUsers } from './class-users.ts';

const ada = { id: 'aaaaaaaa', name: 'Ada' };
const bo = { id: 'bbbbbbbb', name: 'Bo' };

test('a learner’s user and topics are deleted, also by a server that has not created them', async () => {
  const kafka = await startKafka({
    guests: { host: 'classroom', port: 9092 },
    topics: [{ name: 'ada-tea' }, { name: 'adam-tea' }, { name: 'bo-tea' }, { name: 'class-tea' }],
  });
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': kafka.bootstrapServers });
  const usersOf = async () => (await describeScramCredentials(admin, [])).map(({ user }) => user);
  const topics = async () => (await admin.listTopics()).map(({ name }) => name).sort();
  const users = new ClassUsers(admin);
  for (const learner of [ada, bo]) await users.credentialsOf(learner);
  expect(await usersOf()).toEqual(['ada', 'bo']);
  await new ClassUsers(admin).delete(bo);
  await new ClassUsers(admin).delete(bo);
  expect(await usersOf()).toEqual(['ada']);
  expect(await topics()).toEqual(['ada-tea', 'adam-tea', 'class-tea']);

  // Ada leaves while the cluster is closed, and another learner takes the name.
  const namesake = { id: 'cccccccc', name: 'Ada' };
  const reopened = new ClassUsers(admin);
  await reopened.open(() => [namesake]);
  expect(await usersOf()).toEqual([]);
  expect(await topics()).toEqual(['adam-tea', 'class-tea']);
  await reopened.credentialsOf(namesake);
  await new ClassUsers(admin).open(() => [namesake]);
  expect(await usersOf()).toEqual(['ada']);
  admin.close();
  await kafka.stop();
});

/** Ada has left, but her user and her topic could not be deleted. */
async function afterFailedDeletion() {
  const kafka = await startKafka({
    guests: { host: 'classroom', port: 9092 },
    topics: [{ name: 'ada-old' }],
  });
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': kafka.bootstrapServers });
  onTestFinished(async () => {
    admin.close();
    await kafka.stop();
  });
  const users = new ClassUsers(admin);
  const learners = [ada];
  await users.open(() => learners);
  await users.credentialsOf(ada);
  const namesake = { id: 'cccccccc', name: 'Ada' };
  const topics = async () => (await admin.listTopics()).map(({ name }) => name);
  return { admin, users, learners, namesake, topics };
}

test('a new learner does not inherit the topics of a namesake whose deletion failed', async () => {
  const { users, learners, namesake, topics } = await afterFailedDeletion();
  learners[0] = namesake;
  await users.credentialsOf(namesake);
  expect(await topics()).toEqual([]);
});

test('a late deletion spares the topics and the user that a namesake has taken over', async () => {
  const { admin, users, namesake, topics } = await afterFailedDeletion();
  // Ada still counts as present, so that both own the user, as in a cluster of 0.3.0.
  await users.credentialsOf(namesake);
  const reopened = new ClassUsers(admin);
  await reopened.open(() => [namesake]);
  expect(await topics()).toEqual(['ada-old']);
  expect(await describeScramCredentials(admin, [])).toMatchObject([{ user: 'ada' }]);
  await reopened.delete(namesake);
  expect(await topics()).toEqual([]);
});
