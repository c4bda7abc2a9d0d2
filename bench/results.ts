import type { BreadthFigures } from './breadth/breadth.ts';
import type { FidelityFigures } from './fidelity/fidelity.ts';
import type { BrokerCpuFigures } from './kafka/broker-cpu.ts';
import type { BrokerFigures } from './kafka/brokers.ts';
import type { ClusterFigures } from './kafka/cluster.ts';
import type { ConnectFigures } from './kafka/connect.ts';
import type { GroupFigures } from './kafka/groups.ts';
import type { HeapFigures } from './kafka/heaps.ts';
import type { ManyPartitionsFigures } from './kafka/many-partitions.ts';
import type { ShareGroupFigures } from './kafka/share-groups.ts';
import type { ToolFigures } from './kafka/tools.ts';
import type { StreamsFigures } from './streams/streams.ts';
import type { StreamsLimitsFigures } from './streams/streams-limits.ts';
import type { StreamsRestoreFigures } from './streams/streams-restore.ts';
import type { ProducerFigures } from './support/perf-tools.ts';
import type { BridgeFigures } from './tab/bridge.ts';
import type { JavaClientFigures } from './tab/java-clients.ts';
import type { JavaProgramFigures } from './tab/java-programs.ts';
import type { TabApacheFigures } from './tab/tab-apache.ts';
import type { FirstVisit, LabReturn } from './tab/visits.ts';

/** Only sections in `measured` have figures. */
export interface BenchResults extends Partial<BenchSections> {
  /** The number of 1 KiB records in a run of a fixed size. */
  readonly records: number;
  readonly measured: Readonly<Partial<Record<SectionName, Conditions>>>;
}

/** When and where a section was measured. Each section can be measured alone. */
export interface Conditions {
  readonly date: string;
  readonly processor: string;
  readonly cores: number;
  readonly memoryGib: number;
  readonly node: string;
  /** The cores that other programs used just before or just after, whichever is more. A quick run has none. */
  readonly otherCores?: number | undefined;
}

export type SectionName = keyof BenchSections;

export interface BenchSections {
  readonly brokers: BrokerFigures;
  readonly brokerCpu: BrokerCpuFigures | { readonly skipped: string };
  readonly heaps: HeapFigures | { readonly skipped: string };
  readonly clusters: ClusterFigures;
  readonly manyPartitions: ManyPartitionsFigures;
  readonly tools: ToolFigures;
  readonly breadth: BreadthFigures | { readonly skipped: string };
  readonly tab: TabFigures | { readonly skipped: string };
  readonly fidelity: FidelityFigures;
  readonly bridge: BridgeFigures;
  readonly labStart: LabStartFigures;
  readonly firstVisit: FirstVisit;
  readonly labReturn: readonly LabReturn[];
  readonly tabApache: TabApacheFigures | { readonly skipped: string };
  readonly tabDisk: readonly RepeatedRuns[];
  readonly streams: StreamsFigures;
  readonly streamsOnDisk: StreamsFigures;
  readonly streamsRestore: StreamsRestoreFigures;
  readonly streamsLimits: StreamsLimitsFigures;
  readonly javaClients: JavaClientFigures | { readonly skipped: string };
  readonly javaPrograms: JavaProgramFigures | { readonly skipped: string };
  readonly tabStreams: TabStreamsFigures | { readonly skipped: string };
  readonly connect: ConnectFigures;
  readonly groups: GroupFigures | { readonly skipped: string };
  readonly shareGroups: ShareGroupFigures | { readonly skipped: string };
  readonly monitor: MonitorFigures;
  readonly monitorSearch: MonitorSearchFigures | { readonly skipped: string };
}

export interface LabStartFigures {
  readonly promptMs: readonly number[];
  readonly afterHoverMs?: readonly number[];
}

/** The course's performance test, several times on one topic. */
export interface RepeatedRuns {
  readonly place: string;
  /** Records per second of each run. */
  readonly written: Readonly<Record<'node' | 'tab', readonly number[]>>;
  /** Megabytes per second. */
  readonly read: Readonly<Record<'node' | 'tab', number>>;
  /** The browser's peak memory above that of the open page. */
  readonly grownBytes: number;
  /** The whole browser, before the first run. */
  readonly idle?: { readonly cores: number; readonly bytes: number } | undefined;
  readonly start?: LabGrowth | undefined;
}

/** A lab that starts in a browser of its own, and is then hidden. */
export interface LabGrowth {
  /** The browser's memory above that of the open page: the peak of the start, and when the lab is idle. */
  readonly peakBytes: number;
  readonly idleBytes: number;
  readonly hiddenCores: number;
}

/** The lesson's WordCount in a browser tab, with the network off. */
export interface TabStreamsFigures {
  /** The time from a click on *Run* to the first count in a consumer's terminal, for each run. */
  readonly firstOutputMs: readonly number[];
  /** The time from saving an edit to the first count of the new program. */
  readonly afterEditMs: readonly number[];
  /** The same for `WordCount.java`. */
  readonly afterJavaEditMs?: readonly number[];
  /** By language. */
  readonly dryRun?: Readonly<Record<string, DryRunFigures>>;
  /** The time from *Stop* to the end of an endless loop, for each run. */
  readonly stopLoopMs: readonly number[];
  /** The same for a program that prints without end. */
  readonly stopFloodMs: readonly number[];
  readonly words: number;
  /** From a click on *Run* until all counts are in the output topic. */
  readonly wordsPerSecond: number;
}

/** EFAK's server with a large cluster. */
export interface MonitorFigures {
  readonly topics: number;
  readonly partitions: number;
  readonly groups: number;
  /** The number of stored measurements. */
  readonly points: number;
  /** The longest of five rounds. */
  readonly roundMs: number;
  readonly cpuSecondsPerRound: number;
  /** The processor time of EFAK by elapsed time. 1 is one core. */
  readonly coreShare: number;
  readonly residentBytes: number;
  readonly peakBytes: number;
  /** 95 of 100 first snapshots of the overview arrive within this time. */
  readonly overviewMs: number;
  /** The same for a group's lag over 15 days. */
  readonly historyMs: number;
}

/** A search through a whole topic. */
export interface MonitorSearchFigures {
  readonly records: number;
  /** The time of each run. */
  readonly seconds: Readonly<Record<'efak' | 'kcat' | 'tunedKcat', readonly number[]>>;
  readonly peakBytes: number;
}

export interface TabFigures {
  readonly browser: string;
  /** The time from `kafka-server-start.sh` to "started". */
  readonly startMs: number;
  /** Runs of the same command on the same broker, in order. */
  readonly produce: readonly ProducerFigures[];
  readonly longestTaskMs: number;
}

export interface DryRunFigures {
  /** The time from a keystroke to its result, for each edit. */
  readonly resultMs: readonly number[];
  /** The browser's growth from before the first dry run. */
  readonly growthBytes: number;
  /** The whole browser's use of one core, with the lab's broker. */
  readonly idleBeforePercent: number;
  readonly idleAfterPercent: number;
}
