import type { BenchResults, Conditions, SectionName } from './results.ts';
import { table } from './tables.ts';

/** `row` is the start of a title in the section's table. That row has the figure, by default in its last cell. */
type Headline = readonly [subject: string, SectionName, row: string, column?: number];

const headlines: readonly Headline[] = [
  ['*Start lab*', 'labStart', 'click to prompt'],
  ['WordCount in a tab', 'tabStreams', 'a saved edit'],
  ['the performance test in a tab, records/s', 'tabDisk', 'localhost', 1],
  ['', 'tabDisk', 'plain http', 1],
  ['a lab with limited links : Apache', 'fidelity', '6 partitions, 3 replicas'],
  ['one broker on Node : Apache', 'heaps', 'records/s, default'],
  ['', 'heaps', 'memory, default'],
  ['', 'heaps', 'memory, smallest'],
  ['three brokers on Node : Apache', 'clusters', 'acks=all, records/s'],
  ['', 'clusters', 'acks=all without overlap'],
  ['Kafka Streams, ours : Apache', 'streams', 'WordCount'],
  ['Kafka Connect, ours : Apache', 'connect', 'file source'],
];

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
  const rows = headlines.flatMap(([subject, section, start, column = -1]) => {
    if (measured[section]?.processor !== first.processor) return [];
    const line = linesOf(section).find((each) => each.includes(`| ${start}`)) ?? '';
    const cells = line.slice(2, -2).split(' | ');
    const title = cells.find((cell) => cell.startsWith(start));
    const figure = cells.at(column)?.split(', ')[0] ?? '';
    // Without Java, a comparison has no ratio.
    const isMissing = subject.includes('Apache') && !/^\d+\.\d\d/.test(figure);
    return title === undefined || isMissing ? [] : [[subject, title, figure]];
  });
  return table(['', 'measure', processorOf(first)], rows);
}
