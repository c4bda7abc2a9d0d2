// The report's sections on labs in a browser.
import type { BenchResults, LabGrowth, LabStartFigures, RepeatedRuns } from '../results.ts';
import { medianOf, table } from '../support/tables.ts';
import { formatRatio, withRange } from '../support/turns.ts';

export function tabSection(results: BenchResults): string[] {
  const { tab = { skipped: 'left out' } } = results;
  if ('skipped' in tab) return ['## In a browser tab', '', `Not measured: ${tab.skipped}.`, ''];
  const rows = [
    ['`kafka-server-start.sh` to started, ms', tab.startMs.toFixed(0)],
    [
      `longest task on the page, ${(results.records / 5).toLocaleString('en')} records with the Frames pane open, ms`,
      tab.longestTaskMs.toFixed(0),
    ],
  ];
  const method = `${tab.browser}, headless, on localhost. Tasks below 50 ms count as 0.`;
  return ['## In a browser tab', '', method, '', ...table(['', 'tab'], rows)];
}

export function tabDiskSection(places: readonly RepeatedRuns[]): string[] {
  const single = places.filter((place) => !place.idle);
  const clusters = places.filter((place) => place.idle);
  const { idle, start } = clusters[0] ?? {};
  return [
    '## Five performance tests in one lab',
    '',
    'The producer test runs five times on one topic, alternating between Node and a tab with the Performance pane open. Then the consumer test reads all records; its rate is `fetch.MB.sec`, because only the lab delays a new group by 3 s. One broker gets 1,000,000 records per run with acks=1. Three nodes get 200,000, with three replicas. Chromium has an ordinary profile. Its growth is the peak of the proportional set size of all its processes, sampled every second, minus the size before the lab starts.',
    '',
    ...table(
      ['where', 'records/s', 'tab : Node', 'read, MB/s', 'tab : Node', 'browser grows by, MB'],
      [
        ...rowsBesideNode('one broker', single),
        ...rowsBesideNode('three nodes, acks=all', clusters),
      ],
    ),
    ...(idle && start ? idleLabTable(idle, start) : []),
  ];
}

/** Node does the same work beside each of these tabs, so all its runs form one row. */
function rowsBesideNode(cluster: string, places: readonly RepeatedRuns[]): string[][] {
  if (places.length === 0) return [];
  const writtenOnNode = places.flatMap(({ written }) => written.node);
  const readOnNode = medianOf(places.map(({ read }) => read.node));
  return [
    ...places.map(({ place, written, read, grownBytes }) => [
      place,
      withRange(written.tab),
      formatRatio(written.tab, writtenOnNode),
      read.tab.toFixed(0),
      (read.tab / readOnNode).toFixed(2),
      megabytes(grownBytes),
    ]),
    [`Node, ${cluster}`, withRange(writtenOnNode), '', readOnNode.toFixed(0), '', ''],
  ];
}

function idleLabTable(idle: NonNullable<RepeatedRuns['idle']>, start: LabGrowth): string[] {
  return [
    'CPU is measured for 15 s, after a wait of 15 s. For the last three rows, the lab starts in a new browser, 30 s after its page has loaded, and is then hidden.',
    '',
    ...table(
      ['an idle lab with three nodes', 'browser'],
      [
        ['CPU with an open step, cores', idle.cores.toFixed(3)],
        ['memory, MB', megabytes(idle.bytes)],
        ['growth at the peak of the start, MB', megabytes(start.peakBytes)],
        ['growth 30 s later, MB', megabytes(start.idleBytes)],
        ['CPU when hidden, cores', start.hiddenCores.toFixed(3)],
      ],
    ),
  ];
}

function megabytes(bytes: number): string {
  return (bytes / 1e6).toFixed(0);
}

export function tabStreamsSection(
  figures: BenchResults['tabStreams'] = { skipped: 'left out' },
): string[] {
  const heading = '## Stream processing in a browser tab';
  if ('skipped' in figures) return [heading, '', `Not measured: ${figures.skipped}.`, ''];
  const { firstOutputMs, afterEditMs, stopLoopMs, stopFloodMs, words, wordsPerSecond } = figures;
  const rows = [
    ['*Run* to the first count, ms', withRange(firstOutputMs)],
    ['a saved edit to the first count of the new program, ms', withRange(afterEditMs)],
    ...(figures.afterJavaEditMs
      ? [['the same in Java, ms', withRange(figures.afterJavaEditMs)]]
      : []),
    ...Object.entries(figures.dryRun ?? {}).flatMap(([language, each]) => [
      [`${language}: a keystroke to the dry run’s result, ms`, withRange(each.resultMs)],
      [
        `${language}: the browser’s growth in ${each.resultMs.length} edits, MB`,
        (each.growthBytes / 1e6).toFixed(0),
      ],
      [
        `${language}: the idle lab before and after them, % of a core`,
        `${each.idleBeforePercent.toFixed(1)} and ${each.idleAfterPercent.toFixed(1)}`,
      ],
    ]),
    ['*Stop* to the end of an endless loop, ms', withRange(stopLoopMs)],
    ['*Stop* to the end of a program that floods the terminal, ms', withRange(stopFloodMs)],
    [`${words.toLocaleString('en')} words, words/s`, withRange([wordsPerSecond])],
  ];
  return [
    heading,
    '',
    'The WordCount of the lessons has no state store cache. It is edited and run with the network off. For the first counts, ten words arrive each second, and the time ends when the terminal of a consumer shows the count. The programs in the *Stop* rows ignore Ctrl-C.',
    '',
    ...table(['', 'tab'], rows),
  ];
}

export function labStartSection({ promptMs, afterHoverMs }: LabStartFigures): string[] {
  return [
    '## From *Start lab* to a prompt',
    '',
    `Chromium opens the first lesson from localhost in a new profile. The mouse stays over the text, so the click five seconds later also loads the lab’s code. There are ${promptMs.length} runs.`,
    '',
    ...table(
      ['', 'tab'],
      [
        ['click to prompt, ms', withRange(promptMs)],
        ...(afterHoverMs ? [['after hovering for 0.5 s, ms', withRange(afterHoverMs)]] : []),
      ],
    ),
  ];
}
