import { expect, test, vi } from 'vitest';
import { startCheckedLab } from '../../lab/testing/checked-lab.ts';
import { fail, type Lab, pass, wait } from '../model/checks/api.ts';
import type { RecordOptions } from '../model/checks/kafka.ts';

// The first test also loads all of Kafka's tools.
vi.setConfig({ testTimeout: 240_000 });

const server = '--bootstrap-server worker1:9092';
const send = (lines: string) =>
  `printf '${lines}' | kafka-console-producer.sh ${server} --topic prices --property parse.key=true --property key.separator==`;

test('named checks follow a topic and a group, and create neither', async () => {
  const { run, check } = await startCheckedLab();
  const committed = { committed: { group: 'shop', topic: 'prices', atLeast: 3 } };
  const latest = (match: string) => check({ contents: { topic: 'prices', lastOf: 'tea', match } });
  expect(await latest('.')).toBe('fails: The topic does not exist.');
  expect(await check(committed)).toBe('fails: The group does not exist.');
  expect((await run(`kafka-topics.sh ${server} --list`)).trim()).toBe('');

  await run(send('tea=1\\nrice=2\\ntea=3\\n'));
  expect(await latest('1$')).toBe('fails: tea 3');
  expect(await latest('3$')).toBe('passes: tea 3');
  const wrong = { contents: { topic: 'prices', lastOf: 'tea', match: '1$' } };
  expect(await check(wrong, undefined, 'Tea costs {1}.')).toBe('fails: Tea costs 3.');
  expect(await check({ contents: { topic: 'prices', values: 'long', match: '\t3$' } })).toBe(
    'fails: Only other records, such as: tea "3"',
  );
  expect(await check({ topic: { name: 'prices', partitions: 2 } })).toBe(
    'fails: Partitions: 1. Replicas: 1.',
  );
  expect(await check({ records: { topic: 'prices', atLeast: 3 } })).toBe('passes: Records: 3');
  expect(
    await check({ setting: { topic: 'prices', name: 'cleanup.policy', value: 'compact' } }),
  ).toBe('fails: cleanup.policy=delete');
  expect(await check({ batches: { topic: 'prices', match: 'compresscodec: none' } })).toMatch(
    /^passes/,
  );
  expect(await check({ metadata: { match: 'TOPIC_RECORD.*"prices"' } })).toMatch(/^passes/);
  await run(
    `kafka-console-consumer.sh ${server} --topic prices --group shop --from-beginning --max-messages 3`,
  );
  expect(await check(committed)).toBe('passes: Committed records: 3');
});

test('a later epoch counts only against a note of this cluster', async () => {
  const { run, check } = await startCheckedLab();
  const later = { laterEpoch: { than: 'before.txt' } };
  await run(`kafka-metadata-quorum.sh ${server} describe --status > ~/before.txt`);
  expect(await check(later)).toBe('fails: The epoch is still 1.');
  await run('kafka-server-stop.sh; while jps | grep -q Kafka; do sleep 1; done');
  expect(await check({ process: { name: 'Kafka' } })).toBe('fails: No such process is running.');
  expect(await check(later)).toMatch(/^fails: The cluster did not respond/);
  await run('kafka-server-start.sh -daemon ~/server.properties');
  expect(await check(later)).toMatch(/^passes: The epoch was 1/);
  await run('mkdir -p /data/kafka; touch /data/kafka/meta.properties');
  expect(await check(later)).toBe('fails: before.txt has not been written in this cluster.');
});

test.each([
  ['its file', '~/moved.properties'],
  ['--override', '~/server.properties --override log.dirs=/srv/a,/srv/b'],
])('checks find the log directories that a broker has from %s', async (_name, args) => {
  const { run, check } = await startCheckedLab();
  await run('kafka-server-stop.sh; while jps | grep -q Kafka; do sleep 1; done');
  await run(
    `sed 's|^log.dirs=.*|log.dirs=/srv/a,/srv/b|' ~/server.properties > ~/moved.properties`,
  );
  await run('kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c ~/moved.properties');
  await run(`kafka-server-start.sh -daemon ${args}`);
  await run(send('tea=1\\n'));
  expect(await check({ batches: { topic: 'prices', match: 'count: 1' } })).toMatch(/^passes/);
  expect(await check({ metadata: { match: 'TOPIC_RECORD.*"prices"' } })).toMatch(/^passes/);
});

test('checks resolve a broker’s relative paths against its working directory', async () => {
  const { run, check } = await startCheckedLab();
  await run('kafka-server-stop.sh; while jps | grep -q Kafka; do sleep 1; done');
  await run(`mkdir /srv; cd /srv
    sed 's|^log.dirs=.*|log.dirs=data|' ~/server.properties > moved.properties
    kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c moved.properties
    kafka-server-start.sh -daemon moved.properties`);
  await run(send('tea=1\\n'));
  expect(await check({ batches: { topic: 'prices', match: 'count: 1' } })).toMatch(/^passes/);
  expect(await check({ metadata: { match: 'TOPIC_RECORD.*"prices"' } })).toMatch(/^passes/);
});

test('a function reads commits, settings with their lines, and the metadata log', async () => {
  const { run, judge } = await startCheckedLab();
  await run(send('tea=1\\nrice=2\\n'));
  await run(
    `kafka-console-consumer.sh ${server} --topic prices --group shop --from-beginning --max-messages 1`,
  );
  await run(`printf 'a=1\\n# a=2\\na = 3\\n' > ~/a.properties`);
  const read = async ({ kafka, machine }: Lab) => {
    expect((await kafka.commits('shop')).at(-1)).toMatchObject({ topic: 'prices', offset: 1 });
    expect(await kafka.positions('shop', 'prices')).toMatchObject([{ committed: 1, lag: 1 }]);
    expect(await kafka.records('prices', { last: 1 })).toMatchObject([{ key: 'rice', offset: 1 }]);
    expect(await machine().properties('~/a.properties')).toEqual({ a: { value: '3', line: 3 } });
    const log = '/tmp/kraft-combined-logs/__cluster_metadata-0/00000000000000000000.log';
    expect((await machine().metadata(log)).map(({ type }) => type)).toContain('TOPIC_RECORD');
    expect(await machine().isListening(9092)).toBe(true);
    expect(await machine().http(8080, '/')).toBeUndefined();
    return pass(await machine().read('~/none.txt'));
  };
  expect(await judge(read)).toBe('fails: The file worker1:/home/learner/none.txt does not exist.');
});

test('a function is retried while it waits, and its own mistakes are errors', async () => {
  const { judge } = await startCheckedLab();
  let count = 0;
  const settles = async () => (++count < 20 ? wait : pass)('tries', { count });
  expect(await judge(settles, { tries: '第 {count} 次' })).toBe('passes: 第 20 次');
  await expect(judge(async () => fail('typo'))).rejects.toThrow('has no findings.typo');
  const acts = async (lab: Lab) => pass((await lab.run('jps')).stdout);
  await expect(judge(acts)).rejects.toThrow('needs "onlyOnCheck: true"');
});

test('the latest record of a key is found after the key has moved to a lower partition', async () => {
  const { run, check, judge } = await startCheckedLab();
  await run(`kafka-topics.sh ${server} --create --topic prices --partitions 2`);
  await run(send('milk=1\\n'));
  await run(`kafka-topics.sh ${server} --alter --topic prices --partitions 3; sleep 1`);
  await run(send('milk=2\\n'));
  const values = async ({ kafka }: Lab) =>
    pass('foundText', { 1: (await kafka.records('prices')).map(({ value }) => value).join() });
  expect(await judge(values)).toBe('passes: 2,1');
  expect(await check({ contents: { topic: 'prices', lastOf: 'milk', match: '2$' } })).toBe(
    'passes: milk 2',
  );
});

test('the contents of a topic are judged beyond its first 8 MiB', async () => {
  const { run, check, judge } = await startCheckedLab();
  await run(send('tea=1\\n'));
  await run(
    'kafka-producer-perf-test.sh --topic prices --num-records 12 --record-size 900000 --throughput -1 --producer-props bootstrap.servers=worker1:9092',
  );
  await run(send('tea=2\\n'));
  const contents = (wanted: object) => check({ contents: { topic: 'prices', ...wanted } });
  expect(await contents({ match: '^tea\t1$' })).toBe('passes: tea 1');
  expect(await contents({ match: '^tea\t2$' })).toBe('passes: tea 2');
  expect(await contents({ lastOf: 'tea', match: '.' })).toBe('passes: tea 2');
  const counts = async ({ kafka }) => {
    const reads = await Promise.all([{}, { last: 13 }].map((how) => kafka.records('prices', how)));
    return pass('foundText', { 1: reads.map(({ length }) => length).join() });
  };
  expect(await judge(counts)).toBe('passes: 14,13');
});

test('a check does not get the first 64 MiB of a partition as if they were all', async () => {
  const { run, judge } = await startCheckedLab();
  await run(
    'kafka-producer-perf-test.sh --topic prices --num-records 80 --record-size 900000 --throughput -1 --producer-props bootstrap.servers=worker1:9092',
  );
  const count = async ({ kafka }: Lab, how: RecordOptions): Promise<string> =>
    await kafka.records('prices', how).then(({ length }) => String(length), String);
  const counts = async (lab: Lab) =>
    pass('foundText', { 1: `${await count(lab, { last: 2 })}, ${await count(lab, {})}` });
  expect(await judge(counts)).toMatch(/^passes: 2, Error: prices-0 holds more than the 64 MiB/);
});

test('with read_committed, the contents have no record of an aborted transaction', async () => {
  const { run, check } = await startCheckedLab();
  const perfTest = `kafka-producer-perf-test.sh --topic prices --payload-file /tmp/payload --throughput 1 --transactional-id shop --transaction-duration-ms 50000 --producer-props bootstrap.servers=worker1:9092`;
  // The throttle acts only once time has passed. In virtual time, the wait for the new topic does that.
  await run(`echo aborted > /tmp/payload; timeout -s KILL 10 ${perfTest} --num-records 100; true`);
  await run(`echo committed > /tmp/payload; ${perfTest} --num-records 1`);
  const has = (match: string, isolation?: string) =>
    check({ contents: { topic: 'prices', match, isolation } });
  expect(await has('aborted')).toMatch(/^passes/);
  expect(await has('aborted', 'read_committed')).toMatch(/^fails/);
  expect(await has('committed', 'read_committed')).toMatch(/^passes/);
});
