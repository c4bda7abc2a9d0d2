import { fail, type Lab, pass, passIf } from 'brokerlab/checks';

const brokerIds = [1, 2, 3];
/** 3.8-IV0 */
const newestLevel = 20;

export async function versionNoted(lab: Lab) {
  const version = /FinalizedVersionLevel: (\S+)/.exec(
    await lab.machine().read('~/features.txt'),
  )?.[1];
  return version ? pass('version', { version }) : fail('no-version');
}

export async function measured(lab: Lab, command: string) {
  const run = (await lab.machine().lines('~/load.txt')).findLast((line) => line.includes(command));
  const seconds = run?.match(/wait ([\d.]+) s/)?.[1];
  return seconds ? pass('waited', { seconds }) : fail('not-measured', { command });
}

export async function writesRefused(lab: Lab) {
  const count = /refused ([1-9]\d*)/.exec(await lab.machine().read('~/load.txt'))?.[1];
  return count ? pass('refused', { count }) : fail('none-refused');
}

/** Each broker must have restarted since a partition last had fewer than two replicas in sync. */
export async function rolledSafely(lab: Lab) {
  const { topicId } = await lab.kafka.topic('orders');
  const belowMinimum = new Set<unknown>();
  const stopped = new Set<unknown>();
  for (const { data } of await metadataLog(lab)) {
    const { isr, partitionId, fenced, brokerId } = data;
    if (data['topicId'] === topicId && Array.isArray(isr)) {
      if (isr.length < 2) belowMinimum.add(partitionId);
      else belowMinimum.delete(partitionId);
    }
    if (fenced === 1) stopped.add(brokerId);
    if (0 < belowMinimum.size) stopped.clear();
  }
  const ids = brokerIds.filter((id) => !stopped.has(id)).join(', ');
  return ids === '' ? pass() : fail('not-rolled', { ids });
}

export async function stoppedCleanly(lab: Lab) {
  for (const id of brokerIds) {
    const log = await lab.machine(`worker${id}`).read('$KAFKA_HOME/logs/server.log');
    const previousRun = log.split('Transition from SHUTDOWN to STARTING').at(-2);
    if (!previousRun?.includes('shut down completed')) return fail('killed', { id });
  }
  return pass();
}

export async function finalized(lab: Lab) {
  const record = (await metadataLog(lab)).findLast(
    ({ data }) => data['name'] === 'metadata.version',
  );
  const level = Number(record?.data['featureLevel']);
  return passIf(level === newestLevel, 'level', { level });
}

function metadataLog(lab: Lab) {
  return lab
    .machine('admin')
    .metadata('/data/controller/__cluster_metadata-0/00000000000000000000.log');
}
