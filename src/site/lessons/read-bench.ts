import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import type { Language } from '../../course/course-config.ts';
import { textsIn } from '../../ui/translate.ts';

/**
 * The part of `npm run bench`'s results that the lesson shows. docs/PERFORMANCE.md has the rest.
 */
const figuresSchema = z.object({
  recordsPerSecond: z.number(),
  megabytesPerSecond: z.number(),
  latencyAvgMs: z.number(),
  latency99Ms: z.number(),
});
const benchSchema = z.object({
  measured: z.object({
    brokers: z.object({ date: z.string(), processor: z.string(), cores: z.number() }),
  }),
  brokers: z.object({
    columns: z.array(
      z.object({
        name: z.string(),
        turns: z.array(
          z.object({
            startMs: z.number(),
            acks1: z.number(),
            acks1LatencyAvgMs: z.number(),
            acks1Latency99Ms: z.number(),
          }),
        ),
      }),
    ),
  }),
  tab: z.union([
    z.object({ browser: z.string(), startMs: z.number(), produce: z.array(figuresSchema).min(1) }),
    z.object({ skipped: z.string() }),
  ]),
});

type Bench = z.infer<typeof benchSchema>;
type Column = { name: string; startMs: number; figures: z.infer<typeof figuresSchema> };

export interface BenchTable {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly string[] }[];
  readonly note: string;
}

/** Returns undefined if no benchmark has been recorded. */
export async function readBench(
  lang: Language,
  path = 'bench/results.json',
): Promise<BenchTable | undefined> {
  const text = await readFile(path, 'utf8').catch(() => undefined);
  if (text === undefined) return undefined;
  return toTable(benchSchema.parse(JSON.parse(text)), textsIn(words, lang));
}

function toTable(bench: Bench, say: (typeof words)['en' | 'zh']): BenchTable {
  // A second version of Apache Kafka would not fit beside the lab.
  const brokers = bench.brokers.columns.slice(0, 2);
  const columns = [...brokers.flatMap(atAcksOne), ...inTab(bench, say)];
  const row = (name: string, value: (column: Column) => number) => ({
    name,
    cells: columns.map((column) => Math.round(value(column)).toLocaleString('en-US')),
  });
  const { date, processor, cores } = bench.measured.brokers;
  return {
    columns: columns.map((column) => column.name),
    rows: [
      row(say.rate, (column) => column.figures.recordsPerSecond),
      row('MB/s', (column) => column.figures.megabytesPerSecond),
      row(say.average, (column) => column.figures.latencyAvgMs),
      row(say.tail, (column) => column.figures.latency99Ms),
      row(say.start, (column) => column.startMs),
    ],
    note: say.note(`${processor}, ${cores}`, date),
  };
}

function atAcksOne({ name, turns }: Bench['brokers']['columns'][number]): Column[] {
  const median = turns.toSorted((a, b) => a.acks1 - b.acks1)[Math.floor(turns.length / 2)];
  if (median === undefined) return [];
  const figures = {
    recordsPerSecond: median.acks1,
    megabytesPerSecond: median.acks1 / 1024,
    latencyAvgMs: median.acks1LatencyAvgMs,
    latency99Ms: median.acks1Latency99Ms,
  };
  return [{ name, startMs: median.startMs, figures }];
}

function inTab({ tab }: Bench, say: (typeof words)['en' | 'zh']): Column[] {
  if ('skipped' in tab) return [];
  const runs = tab.produce.toSorted((a, b) => a.recordsPerSecond - b.recordsPerSecond);
  const median = runs[Math.floor(runs.length / 2)];
  return median ? [{ name: say.tab(tab.browser), startMs: tab.startMs, figures: median }] : [];
}

const words = {
  en: {
    rate: 'records/s',
    average: 'average latency, ms',
    tail: '99th percentile, ms',
    start: 'start to ready, ms',
    tab: (browser: string) => `this broker in a tab (${browser})`,
    note: (machine: string, date: string) =>
      `kafka-producer-perf-test.sh, acks=1, records of 1,024 bytes, without a limit. The run with the median rate. ${machine} cores; measured on ${date}.`,
  },
  zh: {
    rate: '条/秒',
    average: '平均延迟，ms',
    tail: '第 99 百分位，ms',
    start: '启动到就绪，ms',
    tab: (browser: string) => `标签页中的这个 broker（${browser}）`,
    note: (machine: string, date: string) =>
      `kafka-producer-perf-test.sh，acks=1，每条记录 1,024 字节，不限速，取吞吐量居中的一次。${machine} 核；测于 ${date}。`,
  },
} as const;
