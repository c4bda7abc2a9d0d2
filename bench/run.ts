// `npm run bench` compares this project with Apache Kafka 3.8.0 and 4.4.0 on this machine.
// `npm run bench -- clusters tab` measures only these sections. It keeps the other sections.
// `npm run bench -- fidelity:links:tab` measures one piece of that section in one place.
// `npm run bench -- quick` makes one round of a tenth of the size and writes no files. Do not quote its
// results. Without `quick`, a section is refused if the machine is busy before or after it.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { findKafkaStreams, type StreamsEngine } from '../src/streams/testing/streams-process.ts';
import { findApacheKafka, findApacheKafka4 } from '../src/testing/processes/apache-kafka.ts';
import { exitOnSignals } from '../src/testing/processes/at-exit.ts';
import { apacheKafkaLauncher, brokerlab } from '../src/testing/processes/broker-process.ts';
import { projectRoot } from '../src/testing/project-root.ts';
import { measureBreadth } from './breadth/breadth.ts';
import { measureFidelity } from './fidelity/fidelity.ts';
import { measureBrokerCpu } from './kafka/broker-cpu.ts';
import { measureBrokers } from './kafka/brokers.ts';
import { measureClusters } from './kafka/cluster.ts';
import { measureConnect } from './kafka/connect.ts';
import { measureGroups } from './kafka/groups.ts';
import { measureHeaps } from './kafka/heaps.ts';
import { measureManyPartitions } from './kafka/many-partitions.ts';
import { measureShareGroups } from './kafka/share-groups.ts';
import { measureTools } from './kafka/tools.ts';
import { measureMonitor } from './monitor/monitor.ts';
import { measureMonitorSearch } from './monitor/monitor-search.ts';
import { sectionNames, toMarkdown, toPages } from './report.ts';
import type { BenchResults, BenchSections, Conditions, SectionName } from './results.ts';
import { measureStreams, measureStreamsOnDisk } from './streams/streams.ts';
import { measureStreamsLimits } from './streams/streams-limits.ts';
import { measureStreamsRestore } from './streams/streams-restore.ts';
import { javaTool, ourTool } from './support/perf-tools.ts';
import { untilQuiet } from './support/quiet-machine.ts';
import { measureBridge } from './tab/bridge.ts';
import { measureJavaClients } from './tab/java-clients.ts';
import { measureJavaPrograms } from './tab/java-programs.ts';
import { measureLabStart } from './tab/lab-start.ts';
import { measureTab } from './tab/tab.ts';
import { measureTabApache } from './tab/tab-apache.ts';
import { measureTabDisk } from './tab/tab-disk.ts';
import { measureTabStreams } from './tab/tab-streams.ts';
import { measureFirstVisit, measureLabReturns } from './tab/visits.ts';

exitOnSignals();
const isQuick = process.argv.includes('quick');
const records = isQuick ? 100_000 : 1_000_000;
const plan = isQuick ? { rounds: 1, seconds: 2 } : { rounds: 5, seconds: 20 };
const args = process.argv.slice(2).filter((word) => word !== 'quick');
const words = [...new Set(args.map((word) => word.replace(/^fidelity:.*/, 'fidelity')))];
const unknown = words.find((word) => !isSectionName(word));
if (unknown !== undefined) {
  console.error(`There is no section '${unknown}', only ${sectionNames.join(', ')}.`);
  process.exit(1);
}
const sections = words.length === 0 ? sectionNames : words.filter(isSectionName);
const kafka = findApacheKafka({ fetch: true });
if ('reason' in kafka) console.log(`Apache Kafka is left out: ${kafka.reason}.`);
const newest = findApacheKafka4({ fetch: true });
const launchers = [
  brokerlab,
  ...('reason' in kafka ? [] : [apacheKafkaLauncher(kafka)]),
  ...('reason' in newest ? [] : [{ ...apacheKafkaLauncher(newest), name: 'Apache Kafka 4.4.0' }]),
];
const javaTools = 'reason' in kafka ? [] : [javaTool(kafka)];
const [tool = ourTool()] = javaTools;

const resultsFile = join(projectRoot, 'bench', 'results.json');
const measures: { readonly [Name in SectionName]: () => Promise<BenchSections[Name]> } = {
  brokers: () => measureBrokers(launchers, tool, plan),
  brokerCpu: () => measureBrokerCpu(launchers, isQuick ? plan : { rounds: 3, seconds: 5 }),
  heaps: () => measureHeaps(kafka, isQuick ? plan : { rounds: 3, seconds: 8 }),
  clusters: () => measureClusters(launchers, tool, plan),
  manyPartitions: () => measureManyPartitions(launchers, records / 100, plan),
  tools: () => measureTools([ourTool(), ...javaTools], records, plan),
  breadth: () =>
    measureBreadth(kafka, {
      seed: Number(process.env['SEED'] ?? 1),
      rounds: isQuick ? 1 : 3,
      // A stored section has all its rows.
      titles: new RegExp((isQuick && process.env['ROWS']) || ''),
    }),
  tab: () => measureTab(records),
  fidelity: () =>
    measureFidelity(
      kafka,
      args.flatMap((word) => word.split(':').slice(1)),
    ),
  bridge: () => measureBridge(tool, records / 2, isQuick ? 1 : 2),
  labStart: measureLabStart,
  firstVisit: measureFirstVisit,
  labReturn: () => measureLabReturns(records),
  tabApache: () => measureTabApache(kafka, records),
  tabDisk: () => measureTabDisk(records),
  streams: () => measureStreams(javaEngines(), plan),
  streamsOnDisk: () => measureStreamsOnDisk(javaEngines(), plan),
  streamsRestore: () => measureStreamsRestore(javaEngines(), records, plan),
  streamsLimits: () => measureStreamsLimits(records),
  tabStreams: () => measureTabStreams(records / 2),
  javaClients: () => measureJavaClients(kafka, records / 5, plan),
  javaPrograms: () => measureJavaPrograms(kafka, records / 5, plan),
  connect: () => measureConnect(kafka, records / 4, plan),
  groups: () => measureGroups(launchers, isQuick ? 20 : 100, plan),
  shareGroups: () =>
    measureShareGroups(newest, records / 2, isQuick ? plan : { rounds: 3, seconds: 8 }),
  monitor: () => measureMonitor(isQuick ? 100 : 1_000),
  monitorSearch: () => measureMonitorSearch(records),
};

let results: BenchResults = { records, measured: {} };
for (const name of sections) {
  // A limited link has to give the same figures on a busy machine. That section records the load itself.
  const before = isQuick || name === 'fidelity' ? undefined : await untilQuiet();
  const figures = await measures[name]();
  const otherCores = before === undefined ? undefined : Math.max(before, await untilQuiet());
  const conditions = { ...conditionsNow(), otherCores };
  results = { ...results, [name]: figures, measured: { ...results.measured, [name]: conditions } };
  // A later section may fail.
  if (!isQuick) writeResults();
}
console.log(toMarkdown(results));

/** Writes the results beside the earlier ones of other sections. */
function writeResults(): void {
  const earlier = existsSync(resultsFile)
    ? (JSON.parse(readFileSync(resultsFile, 'utf8')) as BenchResults)
    : results;
  // Single pieces state their own conditions, and the section's remain those of the others.
  const hasPieces = args.some((word) => word.startsWith('fidelity:'));
  const ofSection = hasPieces && earlier.measured.fidelity;
  const measured = {
    ...earlier.measured,
    ...results.measured,
    ...(ofSection && { fidelity: ofSection }),
  };
  const fidelity = { ...earlier.fidelity, ...results.fidelity };
  const all = { ...earlier, ...results, fidelity, measured };
  writeFileSync(resultsFile, `${JSON.stringify(all, null, 2)}\n`);
  const { manual, rest } = toPages(all);
  writeFileSync(join(projectRoot, 'docs', 'PERFORMANCE.md'), manual);
  writeFileSync(join(projectRoot, 'bench', 'RESULTS.md'), rest);
  console.log('Wrote bench/results.json, bench/RESULTS.md and docs/PERFORMANCE.md.');
}

function javaEngines(): StreamsEngine[] {
  const java = findKafkaStreams();
  return 'reason' in java ? [] : [java];
}

function conditionsNow(): Conditions {
  return {
    date: new Date().toISOString().slice(0, 10),
    processor: cpus()[0]?.model.trim() ?? 'unknown',
    cores: cpus().length,
    memoryGib: Math.round(totalmem() / 2 ** 30),
    node: process.version,
  };
}

function isSectionName(word: string): word is SectionName {
  return (sectionNames as readonly string[]).includes(word);
}
