// What the benchmark of breadth times without a peer, so that only the growth counts.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as satteri from 'satteri';
import { parsePastedRuns } from '../../src/course/model/perf/pasted-runs.ts';
import { findingsOf } from '../../src/course/model/perf/run-findings.ts';
import { readMarkdown } from '../../src/package/integration/plain-markdown/read-markdown.ts';
import { toMdx } from '../../src/package/integration/plain-markdown/to-mdx.ts';
import { SearchIndex } from '../../src/site/guide/search/search.ts';
import { writeFragment } from '../../src/site/practice/playground/link/share-link.ts';
import { openSite } from '../../src/testing/browser/open-site.ts';
import { projectRoot } from '../../src/testing/project-root.ts';
import { BenchError } from '../support/bench-error.ts';
import { cpuSeconds } from '../support/browser-usage.ts';

export interface GrowthRow {
  readonly title: string;
  /** The usual size. The row also runs at ten times that. */
  readonly size: number;
  /** Returns milliseconds. Rejects with BenchError if the result is wrong. */
  measure(size: number): Promise<number> | number;
}

export const growthRows: readonly GrowthRow[] = [
  { title: 'replaying a link’s commands, CPU of the browser', size: 100, measure: replayLink },
  { title: 'reading a perf result’s lines, on Node', size: 2_000, measure: readResult },
  { title: 'searching a log’s lines for its error, on Node', size: 2_000, measure: searchLog },
  { title: 'converting a Markdown note’s sections, on Node', size: 50, measure: convertNote },
];

async function replayLink(size: number): Promise<number> {
  const actions = listOf(size, (at) => ({ run: `echo order ${at}`, terminal: 'worker1' }));
  const fragment = writeFragment({ setup: 'empty', note: '', files: [], actions });
  const site = await openSite();
  try {
    const { page, context } = await site.open(`${site.insecureOrigin}/en/playground/${fragment}`);
    const browser = await context.browser()?.newBrowserCDPSession();
    if (browser === undefined) throw new BenchError('the page has no browser');
    await page.evaluate('lab.start()');
    // The lab's start still loads code after the prompt.
    await page.waitForTimeout(1_500);
    const before = await cpuSeconds(browser);
    await page.locator('.story-controls .primary').click();
    // A locator would search the long list again in each frame.
    const isOver = "document.querySelector('.story-controls') === null";
    await page.waitForFunction(isOver, undefined, { polling: 100, timeout: 300_000 });
    const ms = 1000 * ((await cpuSeconds(browser)) - before);
    const done = await page.locator('.story-list [data-state=done]').count();
    if (done !== size) throw new BenchError(`only ${done} of ${size} commands have succeeded`);
    return ms;
  } finally {
    await site.close();
  }
}

function readResult(size: number): number {
  const text = [
    '$ kafka-producer-perf-test.sh --topic t --num-records 2000000000 --record-size 1024 --throughput -1',
    ...listOf(size, (at) => {
      const rate = 10_000 + (at % 700);
      return `${5 * rate} records sent, ${rate}.0 records/sec (9.77 MB/sec), 4.0 ms avg latency, 63.0 ms max latency.`;
    }),
  ].join('\n');
  return timeWarm(() => parsePastedRuns(text).map(findingsOf).length === 1);
}

async function searchLog(size: number): Promise<number> {
  const entries = readFileSync(join(projectRoot, 'dist', 'en', 'search.json'), 'utf8');
  const index = await SearchIndex.build(JSON.parse(entries));
  const log = [
    ...listOf(
      size,
      (at) =>
        `[2026-03-01 10:00:00,123] INFO [Producer clientId=shop] sent order ${at} to partition 1 (shop.Orders)`,
    ),
    'org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected',
  ].join('\n');
  return timeWarm(() => index.search(log).hits[0]?.title.includes('NotEnoughReplicas') === true);
}

function convertNote(size: number): number {
  const directory = mkdtempSync(join(tmpdir(), 'breadth-'));
  const path = join(directory, 'zh.md');
  const section = (at: number) =>
    [
      `## 第 ${at} 步`,
      '**注意：**副本在 <host> 上，主题是 {name}。',
      '| 设置 | 值 |\n| --- | --- |\n| `acks` | all |',
      `\`\`\`sh\nkafka-topics.sh --bootstrap-server worker1:9092 --create --topic t${at}\n\`\`\``,
    ].join('\n\n');
  try {
    writeFileSync(path, ['# 笔记', ...listOf(size, section)].join('\n\n'));
    const last = `--topic t${size - 1}`;
    return timeWarm(() => toMdx(readMarkdown(path, satteri), ['worker1']).mdx.includes(last));
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Times the second run, because compiling would hide the growth. `run` returns whether its result is right. */
function timeWarm(run: () => boolean): number {
  if (!run()) throw new BenchError('the result is wrong');
  const startMs = performance.now();
  run();
  return performance.now() - startMs;
}

function listOf<T>(length: number, itemAt: (at: number) => T): T[] {
  return Array.from({ length }, (_, at) => itemAt(at));
}
