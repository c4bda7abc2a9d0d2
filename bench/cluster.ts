import type { BrokerLauncher } from '../src/testing/processes/broker-process.ts';
import { ClusterProcesses } from '../src/testing/processes/cluster-processes.ts';
import { createTopics } from './create-topics.ts';
import { type PerfTool, produce, recordBytes } from './perf-tools.ts';
import {
  type Comparison,
  comparisonTable,
  cost,
  type Figures,
  type Plan,
  rate,
  takeTurns,
} from './turns.ts';

const partitions = 6;
const warmUpRecordsPerSecond = 12_500;

const measures = {
  produce: rate('acks=all, records/s'),
  latency99Ms: cost('99th percentile, ms'),
  cpuSeconds: cost('CPU of the three for a million records, s'),
  residentMegabytes: cost('resident memory of the three, MB'),
};

export interface ClusterFigures extends Comparison<typeof measures> {
  readonly tool: string;
}

/** Measures three nodes on this machine, with three replicas and acks=all. */
export async function measureClusters(
  launchers: readonly BrokerLauncher[],
  tool: PerfTool,
  plan: Plan,
): Promise<ClusterFigures> {
  const measure = (launcher: BrokerLauncher) => measureTurn(launcher, tool, plan.seconds);
  return { ...(await takeTurns(launchers, plan, measure)), tool: tool.name };
}

async function measureTurn(
  launcher: BrokerLauncher,
  tool: PerfTool,
  seconds: number,
): Promise<Figures<typeof measures>> {
  const properties = { 'min.insync.replicas': '2' };
  const cluster = await ClusterProcesses.start({ launcher, properties });
  const nodes = cluster.nodeIds.map((id) => cluster.node(id));
  try {
    const { bootstrap } = cluster;
    const topic = 'test';
    await createTopics(bootstrap, [{ topic, numPartitions: partitions, replicationFactor: 3 }]);
    const write = (records: number) =>
      produce(tool, { bootstrap, topic, records, recordBytes, properties: ['acks=all'] });
    const cpuSeconds = () => nodes.reduce((sum, node) => sum + node.cpuSeconds(), 0);
    const warmUp = await write(warmUpRecordsPerSecond * seconds);
    const records = Math.round(warmUp.recordsPerSecond * seconds);
    const cpuBefore = cpuSeconds();
    const { recordsPerSecond, latency99Ms } = await write(records);
    const residentBytes = nodes.reduce((sum, node) => sum + node.memory().residentBytes, 0);
    return {
      produce: recordsPerSecond,
      latency99Ms,
      cpuSeconds: ((cpuSeconds() - cpuBefore) * 1e6) / records,
      residentMegabytes: residentBytes / 2 ** 20,
    };
  } finally {
    for (const node of nodes) await node.kill('SIGKILL');
    await cluster.dispose();
  }
}

export function clustersSection(figures: ClusterFigures): string[] {
  const { rounds, seconds, tool } = figures;
  return [
    '## Three nodes on one machine',
    '',
    `The clusters take ${rounds} turns, each with new processes and a warm-up. The unmodified ${tool} producer writes for about ${seconds} s, to ${partitions} partitions with three replicas and min.insync.replicas=2. All log directories are on one disk.`,
    '',
    ...comparisonTable(figures, measures),
  ];
}
