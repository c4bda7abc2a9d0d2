import type { ApacheKafka } from '../../src/testing/processes/apache-kafka.ts';
import { BenchError } from '../support/bench-error.ts';
import { medianOf, table } from '../support/tables.ts';
import { formatRatio, takeTurns, withRange } from '../support/turns.ts';
import { type GrowthRow, growthRows } from './growth-rows.ts';
import { orderLines, programs } from './inputs.ts';
import { type Place, withPlaces } from './places.ts';
import { type PlaceName, type Row, rows } from './rows.ts';

export interface BreadthPlan {
  readonly seed: number;
  readonly rounds: number;
  /** Selects rows by their titles. */
  readonly titles: RegExp;
}

interface GrowthFigures extends Pick<Row, 'title' | 'size'> {
  readonly usualMs: readonly number[];
  readonly tenfoldMs: readonly number[];
}

interface RowFigures extends GrowthFigures, Pick<Row, 'target'> {
  readonly peer: string;
  /** At ten times the size. */
  readonly peerMs: readonly number[];
}

export interface BreadthFigures extends Omit<BreadthPlan, 'titles'> {
  readonly rows: readonly RowFigures[];
  readonly withoutPeer?: readonly GrowthFigures[];
}

/** A larger input repeats these lines. */
const distinctLines = 200_000;
const growthMax = 15;

/** Times what learners type, at a usual size and at ten times that, beside the real peers. */
export async function measureBreadth(
  kafka: ApacheKafka | { readonly reason: string },
  plan: BreadthPlan,
): Promise<BreadthFigures | { skipped: string }> {
  if ('reason' in kafka) return { skipped: kafka.reason };
  const { seed, rounds, titles } = plan;
  const files = { ...programs, orders: orderLines(seed, distinctLines) };
  const figures: RowFigures[] = [];
  await withPlaces(kafka, files, async (places) => {
    for (const row of rows.filter(({ title }) => titles.test(title)))
      figures.push(await measureRow(row, places, plan));
  });
  const withoutPeer: GrowthFigures[] = [];
  for (const row of growthRows.filter(({ title }) => titles.test(title)))
    withoutPeer.push(await measureGrowth(row, plan));
  return { seed, rounds, rows: figures, withoutPeer };
}

async function measureGrowth(row: GrowthRow, { rounds }: BreadthPlan): Promise<GrowthFigures> {
  const { title, size } = row;
  const sides = [
    { name: title, size },
    { name: '… tenfold', size: 10 * size },
  ];
  const { columns } = await takeTurns(
    sides,
    { rounds, seconds: 0 },
    async (side) => Math.round((await row.measure(side.size)) * 10) / 10,
  );
  const [usualMs = [], tenfoldMs = []] = columns.map(({ turns }) => turns);
  return { title, size, usualMs, tenfoldMs };
}

async function measureRow(
  row: Row,
  places: Readonly<Record<PlaceName, Place>>,
  { seed, rounds }: BreadthPlan,
): Promise<RowFigures> {
  const { title, size, target, place, peer, line } = row;
  const sides = [
    { name: title, place, size, line },
    { name: '… tenfold', place, size: 10 * size, line },
    { line, ...peer, size: 10 * size },
  ];
  const results = new Set<string>();
  const { columns } = await takeTurns(sides, { rounds, seconds: 0 }, async (side) => {
    const { ms, result } = await runOnce(places, { ...row, ...side }, seed);
    if (side.size > size && results.add(result).size > 1)
      throw new BenchError(`${title}: the results differ: ${[...results].join(' and ')}`);
    return ms;
  });
  const [usualMs = [], tenfoldMs = [], peerMs = []] = columns.map(({ turns }) => turns);
  return { title, size, target, peer: peer.name, usualMs, tenfoldMs, peerMs };
}

let topicCount = 0;

async function runOnce(
  places: Readonly<Record<PlaceName, Place>>,
  { place, size, setup, line, result = 'md5sum < out' }: Row,
  seed: number,
): Promise<{ ms: number; result: string }> {
  const variables = `export N=${size} IN=in-${size} TOPIC=topic-${topicCount++} SEED=${seed}\n`;
  const orders = ' orders'.repeat(Math.ceil(size / distinctLines));
  const input =
    line.includes('$IN') || setup.includes('$IN')
      ? `[ -e $IN ] || cat${orders} | head -n $N > $IN`
      : '';
  // Apache's tools would only make the preparation slower.
  const helper = places[place === 'apache' ? 'node' : place];
  const isOfKafka = (setup + line).includes('$TOPIC');
  await helper(`${variables}${input}\n${isOfKafka ? setup : ''}`);
  const times = await places[place](`${variables}{ :; ${isOfKafka ? '' : setup}
} > /dev/null
start=$EPOCHREALTIME
{ ${line}; } > out 2> errors || { cat errors; exit 1; }
end=$EPOCHREALTIME
cat errors; echo "from $start to $end"`);
  const [, start, end] = /^from (\S+) to (\S+)$/m.exec(times) ?? [];
  const ms = Number(/^ms=(.+)$/m.exec(times)?.[1] ?? (Number(end) - Number(start)) * 1000);
  const remove = isOfKafka
    ? 'kafka-topics.sh --bootstrap-server $BROKER --delete --topic $TOPIC'
    : '';
  return {
    ms: Math.round(ms * 10) / 10,
    result: await helper(`${variables}${result}; rm out; ${remove}`),
  };
}

export function breadthSection(figures: BreadthFigures): string[] {
  const { seed, rounds, rows: all, withoutPeer = [] } = figures;
  const gapOf = (row: RowFigures) => medianOf(row.tenfoldMs) / medianOf(row.peerMs) / row.target;
  const cells = all
    .toSorted((a, b) => gapOf(b) - gapOf(a))
    .map((row) => [
      ...growthCells(row),
      `${row.peer}: ${withRange(row.peerMs)}`,
      formatRatio(row.tenfoldMs, row.peerMs),
      row.target + (gapOf(row) > 1 ? ', missed' : ''),
    ]);
  const growthHead = ['', 'N', 'ms', 'ms at 10 N', 'growth'];
  const growthTable = [
    '',
    'These have no peer, so only their growth counts. The link’s commands are `echo`, and its lab has started. At 10 N, the perf result and the log have about 2 MB, which is their limit. The rows on Node are timed after a warm-up.',
    '',
    ...table(growthHead, withoutPeer.map(growthCells)),
  ];
  return [
    '## What learners type',
    '',
    `Each row runs at a usual size N and at ten times that, in ${rounds} rounds with the seed ${seed}. The inputs are orders of about 60 bytes, with Chinese text. A row runs in the playground on plain http, unless it says “on Node”. Its output goes to a file, and the result must equal the peer’s. All Kafka tools talk to our broker, and are timed from the command to the exit. The shell’s commands, and the programs for kafkajs, arithmetic and Java, are timed without their start. The growth should be at most ${growthMax}. The rows that are furthest from their target come first.`,
    '',
    ...table([...growthHead, 'peer at 10 N, ms', 'ours : peer', 'target'], cells),
    ...(withoutPeer.length > 0 ? growthTable : []),
  ];
}

function growthCells({ title, size, usualMs, tenfoldMs }: GrowthFigures): string[] {
  const growth = medianOf(tenfoldMs) / medianOf(usualMs);
  return [
    title,
    size.toLocaleString('en'),
    withRange([medianOf(usualMs)]),
    withRange(tenfoldMs),
    growth.toFixed(1) + (growthMax < growth ? ', missed' : ''),
  ];
}
