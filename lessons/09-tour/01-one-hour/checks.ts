import { fail, type Lab, pass, passIf, pathInLogs, wait } from 'brokerlab/checks';
import { newestRecords } from '../../01-performance/_checks/records.ts';
import { hasSettings } from '../../02-kraft/_checks/node-settings.ts';
import { lagOf } from '../../03-monitoring/_checks/consumed.ts';

export { hasBrokers } from '../../02-kraft/_checks/cluster.ts';
export { sameClusterId } from '../../02-kraft/_checks/node-settings.ts';
export { clusterAddress, pageLoads } from '../../03-monitoring/01-efak/checks.ts';

const sharedSettings = {
  'controller.quorum.voters': '1@worker1:9093,2@worker2:9093,3@worker3:9093',
  'log.dirs': '/app/kafka/kraft-log',
  'offsets.topic.replication.factor': '3',
};

/** Shorter than a broker's session, so a count from before the failure is too old. */
const recentMs = 6000;

export function configured(lab: Lab, id: number) {
  return hasSettings(lab, `worker${id}`, {
    ...sharedSettings,
    'node.id': String(id),
    'advertised.listeners': `PLAINTEXT://worker${id}:9092`,
  });
}

export async function copied(lab: Lab) {
  const second = await hasSettings(lab, 'worker2', sharedSettings);
  return second.outcome === 'pass' ? await hasSettings(lab, 'worker3', sharedSettings) : second;
}

/** Judges the end of the latest run. */
export async function steadyLoad(lab: Lab) {
  const records = await newestRecords(lab, 'orders', 1500);
  const bytes = records.at(-1)?.value?.length ?? 0;
  if (bytes !== 1024) return fail('size', { bytes });
  const durationMs = (records.at(-1)?.timestamp ?? 0) - (records[0]?.timestamp ?? 0);
  const rate = Math.round((1000 * records.length) / Math.max(durationMs, 1));
  if (rate < 300 || rate > 800) return fail('rate', { rate });
  const isSafe =
    (await isIdempotent(lab, records.at(-1)?.partition ?? 0)) || (await typedAcksAll(lab));
  return isSafe ? pass('rate', { rate }) : fail('acks');
}

/** The log does not store `acks`. But only a producer with `acks=all` gives its batches a producer id. */
async function isIdempotent(lab: Lab, partition: number): Promise<boolean> {
  const { partitions } = await lab.kafka.topic('orders');
  const leader = partitions.find((each) => each.partition === partition)?.leader;
  const machine = lab.machine(lab.machines.find((name) => name === `worker${leader}`));
  const directory = await pathInLogs(machine, `orders-${partition}`);
  const segment = (await machine.list(directory)).findLast((name) => name.endsWith('.log'));
  const [batch] = await machine.batches(`${directory}/${segment}`, { last: 1 });
  return batch?.producerId !== -1;
}

/** A run may turn idempotence off, and still wait for all replicas. */
async function typedAcksAll(lab: Lab): Promise<boolean> {
  const [machine, path] = [lab.machine(), '~/.bash_history'];
  const lines = (await machine.stat(path)) === undefined ? [] : await machine.lines(path);
  const run = lines.findLast((line) => /producer-perf-test.*\borders\b/.test(line)) ?? '';
  return /idempotence=false|retries=0|in\.flight/.test(run) && !/\backs=[01]\b/.test(run);
}

/** A count has the timestamp of its sentence. */
export async function countsOfSentence(lab: Lab) {
  const sentences = await lab.kafka.records('inputTopic');
  const sent = sentences.find(({ value }) => value === 'to be or not to be');
  if (sent === undefined) return fail('not-sent');
  const counts = await lab.kafka.records('outputTopic', { values: 'long' });
  const count = counts.filter(({ timestamp }) => timestamp === sent.timestamp).length;
  return passIf(count > 0, 'updates', { count });
}

/** The group commits an offset, and so has a lag, only for partitions that it has read. */
export async function readsEveryPartition(lab: Lab) {
  const counts = await lab.kafka.records('outputTopic', { values: 'long' });
  const times = new Set(counts.map(({ timestamp }) => timestamp));
  const counted = (await lab.kafka.records('inputTopic')).filter((each) =>
    times.has(each.timestamp),
  );
  const partition = [0, 1, 2].find((number) => !counted.some((each) => each.partition === number));
  return partition === undefined ? pass() : fail('idle', { partition });
}

/** Without an offset, a monitor shows no lag. A checkpoint or a reload can come before the program's first commit. */
export async function hasOffsets(lab: Lab) {
  const unknown = (await lab.kafka.positions('streams-wordcount', 'inputTopic')).find(
    ({ committed, lag }) => committed === undefined && lag > 0,
  );
  return unknown ? fail('no-offset', { partition: unknown.partition }) : pass();
}

export async function fallenBehind(lab: Lab) {
  const lag = await lagOf(lab, 'streams-wordcount', 'inputTopic');
  if (lag < 1000) return fail('lag', { lag });
  const offsets = await hasOffsets(lab);
  return offsets.outcome === 'pass' ? pass('lag', { lag }) : offsets;
}

/** A repair in the next step does not undo this one: a partition that has lost its leader has a later epoch. */
export async function lostItsLeader(lab: Lab) {
  const partitions = (await internalTopics(lab, 'repartition')).flatMap((each) => each.partitions);
  if (partitions.some(({ leader }) => leader < 0)) return pass();
  // A restored lab has later epochs too, while its dead broker still leads.
  for (const { leader } of partitions) {
    const processes = await lab.machine(`worker${leader}`).processes();
    if (!processes.some(({ javaName }) => javaName === 'Kafka')) return wait('all-led');
  }
  return partitions.some(({ leaderEpoch }) => leaderEpoch > 0) ? pass() : wait('all-led');
}

export async function isReplicated(lab: Lab) {
  return (await replicatedChangelogs(lab)).length > 0 ? pass() : fail('one-replica');
}

export async function keepsCounting(lab: Lab) {
  const count = (await lab.kafka.brokers()).length;
  if (count !== 2) return wait('brokers', { count });
  return await replicatedCountsRise(lab);
}

export async function countsRise(lab: Lab) {
  return await haveRecentRecord(lab, await internalTopics(lab, 'changelog'));
}

export async function replicatedCountsRise(lab: Lab) {
  return await haveRecentRecord(lab, await replicatedChangelogs(lab));
}

async function haveRecentRecord(lab: Lab, topics: readonly { readonly name: string }[]) {
  const sinceMs = (await lab.machine().nowMs()) - recentMs;
  for (const { name } of topics) {
    const newest = await lab.kafka.records(name, { last: 1, values: 'hex' });
    if (newest.some(({ timestamp }) => timestamp > sinceMs)) return pass();
  }
  return wait('stalled');
}

async function replicatedChangelogs(lab: Lab) {
  const changelogs = await internalTopics(lab, 'changelog');
  return changelogs.filter(({ partitions }) =>
    partitions.every((each) => each.replicas.length > 2),
  );
}

async function internalTopics(lab: Lab, kind: 'repartition' | 'changelog') {
  return (await lab.kafka.topics()).filter(({ name }) => name.endsWith(`-${kind}`));
}
