import type { SectionName } from './results.ts';
import { table } from './tables.ts';

/** `row` is the title of a row in the section's table. Its last cell starts with the ratio. */
type Headline = readonly [subject: string, SectionName, row: string, better: string];

const headlines: readonly Headline[] = [
  ['a lab with limited links', 'fidelity', '6 partitions, 3 replicas, MB/s', 'closer to 1'],
  ['one broker on Node', 'brokers', 'librdkafka, acks=all, records/s', 'higher'],
  ['one broker on Node, against `-Xms1G`', 'brokers', 'peak resident memory, MiB', 'lower'],
  ['three brokers on Node, overlapping requests', 'clusters', 'acks=all, records/s', 'higher'],
  ['three brokers on Node', 'clusters', 'acks=all without overlap, records/s', 'higher'],
  ['10,000 partitions', 'manyPartitions', 'last response to CreateTopics, ms', 'lower'],
  ['Kafka Streams', 'streams', 'WordCount, lines/s', 'higher'],
  ['Kafka Connect', 'connect', 'file source, lines/s', 'higher'],
];

/** Returns the table that opens the report. */
export function headlineTable(linesOf: (section: SectionName) => readonly string[]): string[] {
  const rows = headlines.flatMap(([subject, section, title, better]) => {
    const row = linesOf(section).find((line) => line.includes(`| ${title} |`));
    const ratio = row?.split('|').at(-2)?.split(',')[0]?.trim() ?? '';
    return /^\d+\.\d\d/.test(ratio) ? [[subject, title, ratio, better]] : [];
  });
  return rows.length === 0 ? [] : table(['', 'measure', 'Brokerlab : Apache', 'better if'], rows);
}
