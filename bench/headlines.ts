import type { BenchResults, Conditions, SectionName } from './results.ts';
import { table } from './tables.ts';

/** `row` is the start of a title in the section's table. That row has the figure, by default in its last cell. */
type Headline = readonly [subject: string, SectionName, row: string, column?: number];

const ofLab: readonly Headline[] = [
  ['*Start lab*', 'labStart', 'click to prompt'],
  ['WordCount in a tab', 'tabStreams', 'a saved edit'],
  ['the performance test in a tab, records/s', 'tabDisk', 'localhost', 1],
  ['', 'tabDisk', 'plain http', 1],
];
const besideApache: readonly Headline[] = [
  ['a lab with limited links', 'fidelity', '6 partitions, 1 replica'],
  ['one broker on Node', 'heaps', 'records/s, default'],
  ['', 'heaps', 'memory, default'],
  ['', 'heaps', 'memory, smallest'],
  ['three brokers on Node', 'clusters', 'acks=all, records/s'],
  ['', 'clusters', 'acks=all without overlap'],
  ['Kafka Streams', 'streams', 'WordCount'],
  ['Kafka Connect', 'connect', 'file source'],
];
const headlines = [...ofLab, ...besideApache];

export function processorOf({ processor }: Conditions): string {
  return processor.replace(/\(R\)| Processor| @/g, '');
}

/** Returns the table that opens the report. It leaves out what ran on another processor than its first row. */
export function headlineTable(
  measured: BenchResults['measured'],
  linesOf: (section: SectionName) => readonly string[],
): string[] {
  const [first] = headlines.flatMap(([, section]) => measured[section] ?? []);
  if (first === undefined) return [];
  const rows = headlines.flatMap((headline) => {
    const [subject, section, start, column = -1] = headline;
    if (measured[section]?.processor !== first.processor) return [];
    const line = linesOf(section).find((each) => each.includes(`| ${start}`)) ?? '';
    const cells = line.slice(2, -2).split(' | ');
    const title = cells.find((cell) => cell.startsWith(start));
    const figure = cells.at(column)?.split(', ')[0] ?? '';
    if (title === undefined) return [];
    if (ofLab.includes(headline)) return [[subject, title, figure]];
    // Without Java, a comparison has no ratio.
    return /^\d+\.\d\d/.test(figure) ? [[subject, title, `× ${figure}`]] : [];
  });
  return [
    `This table is from one CPU model (${processorOf(first)}). × is our figure divided by Apache Kafka’s. Brokers and clients share its ${first.cores} cores, so the ratios do not predict those on production servers.`,
    '',
    ...table(['subject', 'measure', 'result'], rows),
  ];
}
