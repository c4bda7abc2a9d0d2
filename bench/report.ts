import { breadthSection } from './breadth/breadth.ts';
import { fidelitySection } from './fidelity/fidelity-report.ts';
import { brokerCpuSection } from './kafka/broker-cpu.ts';
import { brokersSection } from './kafka/brokers.ts';
import { clustersSection } from './kafka/cluster.ts';
import { connectSection } from './kafka/connect.ts';
import { groupsSection } from './kafka/groups.ts';
import { heapsSection } from './kafka/heaps.ts';
import { manyPartitionsSection } from './kafka/many-partitions.ts';
import { shareGroupsSection } from './kafka/share-groups.ts';
import { toolsSection } from './kafka/tools.ts';
import { monitorSearchSection } from './monitor/monitor-search.ts';
import type { BenchResults, Conditions, MonitorFigures, SectionName } from './results.ts';
import { streamsOnDiskSection, streamsSection } from './streams/streams.ts';
import { streamsLimitsSection } from './streams/streams-limits.ts';
import { streamsRestoreSection } from './streams/streams-restore.ts';
import { table } from './support/tables.ts';
import { bridgeSection } from './tab/bridge.ts';
import { javaClientsSection } from './tab/java-clients.ts';
import { javaProgramsSection } from './tab/java-programs.ts';
import { tabApacheSection } from './tab/tab-apache.ts';
import {
  labStartSection,
  tabDiskSection,
  tabSection,
  tabStreamsSection,
} from './tab/tab-report.ts';
import { firstVisitSection, labReturnSection } from './tab/visits.ts';

const conventions =
  'A cell such as “5 (4 to 7)” shows the median, the minimum and the maximum. A ratio is inconclusive if the ranges overlap. As in Kafka’s tools, MB/s means MiB per second.';

/** What a user decides by: the wait for a lab, its speed on plain http, its accuracy, and the cost of our Kafka on Node. */
const manualSections: readonly SectionName[] = [
  'labStart',
  'tabApache',
  'tabDisk',
  'fidelity',
  'heaps',
];
const manualPieces = /^(links|distance):/;

/** Writes the texts of `docs/PERFORMANCE.md` and `bench/RESULTS.md`. Each table is in one of them. */
export function toPages(results: BenchResults): Readonly<Record<'manual' | 'rest', string>> {
  const withPieces = (isInManual: boolean): BenchResults => ({
    ...results,
    fidelity: Object.fromEntries(
      Object.entries(results.fidelity ?? {}).filter(([id]) => manualPieces.test(id) === isInManual),
    ),
  });
  const others = sectionNames.filter(
    (name) => name === 'fidelity' || !manualSections.includes(name),
  );
  return {
    manual: `# Performance

This page shows how long a learner waits for a lab, how fast it is, and how closely its results match Apache Kafka’s. [How far to trust a result](BENCHMARKING.md#how-far-to-trust-a-result) draws the conclusions. \`npm run bench\` writes this page, and puts all other measurements into \`bench/RESULTS.md\` in the repository.

${toMarkdown(withPieces(true), manualSections)}`,
    rest: `# Benchmark results

\`npm run bench\` writes this file. The figures that users decide by are in [the manual](../docs/PERFORMANCE.md) instead.

${toMarkdown(withPieces(false), others)}`,
  };
}

/** Writes measurements with their methods and conditions. */
export function toMarkdown(results: BenchResults, names = sectionNames): string {
  const machine = usualMachineOf(results);
  const loads = names.flatMap((name) => results.measured[name]?.otherCores ?? []);
  return [
    `Unless a section says otherwise, records outside stream processing have 1,024 bytes, and the machine has ${machine.join(', ')}. Before and after a section, other programs used at most ${Math.max(0, ...loads).toFixed(2)} cores.`,
    '',
    `Compared programs run alternately, in rounds. ${conventions}`,
    '',
    ...names.flatMap((name) => sectionOf(results, name, machine)),
  ].join('\n');
}

function usualMachineOf({ measured }: BenchResults): readonly string[] {
  return Object.values(measured).map(machineOf)[0] ?? [];
}

/** The sections in the order of the report, with their writers. */
const writers: Readonly<Record<SectionName, (results: BenchResults) => string[]>> = {
  brokers: ({ brokers }) => written(brokers, brokersSection),
  brokerCpu: ({ brokerCpu }) => written(brokerCpu, brokerCpuSection),
  heaps: ({ heaps }) => written(heaps, heapsSection),
  clusters: ({ clusters }) => written(clusters, clustersSection),
  manyPartitions: ({ manyPartitions }) => written(manyPartitions, manyPartitionsSection),
  groups: ({ groups }) => written(groups, groupsSection),
  shareGroups: ({ shareGroups }) => written(shareGroups, shareGroupsSection),
  tools: ({ tools }) => written(tools, toolsSection),
  breadth: ({ breadth }) => written(breadth, breadthSection),
  tab: tabSection,
  fidelity: ({ fidelity }) => written(fidelity, fidelitySection),
  bridge: ({ bridge }) => written(bridge, bridgeSection),
  labStart: ({ labStart }) => written(labStart, labStartSection),
  firstVisit: ({ firstVisit }) => written(firstVisit, firstVisitSection),
  labReturn: ({ labReturn }) => written(labReturn, labReturnSection),
  tabApache: ({ tabApache }) => written(tabApache, tabApacheSection),
  tabDisk: ({ tabDisk = [] }) => tabDiskSection(tabDisk),
  streams: ({ streams }) => written(streams, streamsSection),
  streamsOnDisk: ({ streamsOnDisk }) => written(streamsOnDisk, streamsOnDiskSection),
  streamsRestore: ({ streamsRestore }) => written(streamsRestore, streamsRestoreSection),
  streamsLimits: ({ streamsLimits }) => written(streamsLimits, streamsLimitsSection),
  tabStreams: ({ tabStreams }) => tabStreamsSection(tabStreams),
  javaClients: ({ javaClients }) => written(javaClients, javaClientsSection),
  javaPrograms: ({ javaPrograms }) => written(javaPrograms, javaProgramsSection),
  connect: ({ connect }) => written(connect, connectSection),
  monitor: ({ monitor }) => written(monitor, monitorSection),
  monitorSearch: ({ monitorSearch }) => monitorSearchSection(monitorSearch),
};
export const sectionNames = Object.keys(writers) as readonly SectionName[];

function written<Figures extends object>(
  figures: Figures | { readonly skipped: string } | undefined,
  write: (figures: Figures) => string[],
): string[] {
  return figures === undefined || 'skipped' in figures ? [] : write(figures);
}

/** Returns a section's heading, command and figures. It names its processor, and whatever else is unusual. */
function sectionOf(
  results: BenchResults,
  name: SectionName,
  usualMachine: readonly string[],
): string[] {
  const conditions = results.measured[name];
  if (conditions === undefined) return [];
  const [heading, ...lines] = writers[name](results);
  if (heading === undefined) return [];
  const facts = [`\`npm run bench -- ${name}\``, conditions.date];
  facts.push(conditions.processor.replace(/\(R\)| Processor| @/g, ''));
  facts.push(...machineOf(conditions).filter((fact) => !usualMachine.includes(fact)));
  return [heading, '', `${facts.join(', ')}.`, ...lines];
}

function machineOf({ cores, memoryGib, node }: Conditions): string[] {
  return [`${cores} cores`, `${memoryGib} GiB`, `Node ${node}`];
}

function monitorSection(figures: MonitorFigures): string[] {
  const { topics, partitions, groups, points } = figures;
  const megabytes = (bytes: number) => (bytes / 2 ** 20).toFixed(0);
  const shown = (count: number) => count.toLocaleString('en');
  const rows = [
    ['longest of five rounds, ms', figures.roundMs.toFixed(0)],
    ['CPU of a round, s', figures.cpuSecondsPerRound.toFixed(2)],
    ['cores in use', figures.coreShare.toFixed(2)],
    ['resident memory, MiB', megabytes(figures.residentBytes)],
    ['peak resident memory, MiB', megabytes(figures.peakBytes)],
    ['first data of the overview (p95), ms', figures.overviewMs.toFixed(0)],
    ["a group's lag over 15 days (p95), ms", figures.historyMs.toFixed(0)],
  ];
  return [
    '## EFAK with a large cluster',
    '',
    `${shown(topics)} topics, ${shown(partitions)} partitions, ${shown(groups)} groups, ${shown(points)} stored measurements. The cluster is one broker on the same machine. EFAK runs once, with SQLite. When it knows the whole cluster, five of its rounds are measured, and then 100 requests of each kind.`,
    '',
    ...table(['', 'EFAK'], rows),
  ];
}
