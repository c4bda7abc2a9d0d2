import { readFileSync } from 'node:fs';
import { type Caller, readTree } from '../client/znodes.ts';

/** Reads a recording of ZooKeeper 3.8.4 with Apache Kafka 3.8.0. */
export function recording(name: string): string {
  return readFileSync(new URL(`../testdata/${name}`, import.meta.url), 'utf8');
}

/** The content of `PLAN` in the commands. */
export const plan = '{"version":1,"partitions":[{"topic":"test","partition":0,"replicas":[1,2]}]}';

/** The commands after which `znodes.txt` was recorded. Brokers failed and came back after them. */
export const recordedCommands = [
  'kafka-topics.sh --create --topic test --replica-assignment 3:1:2,1:2:3,2:3:1',
  'kafka-configs.sh --alter --topic test --add-config retention.ms=3600000',
  'kafka-configs.sh --alter --broker 2 --add-config log.cleaner.threads=2',
  'kafka-configs.sh --alter --broker-defaults --add-config log.cleaner.threads=2',
  'kafka-configs.sh --alter --user alice --add-config producer_byte_rate=1000000',
  'kafka-configs.sh --alter --user alice --add-config SCRAM-SHA-256=[password=secret]',
  'kafka-topics.sh --alter --topic test --partitions 4 --replica-assignment 3:1:2,1:2:3,2:3:1,3:2:1',
  'kafka-reassign-partitions.sh --execute --reassignment-json-file PLAN',
  'kafka-reassign-partitions.sh --verify --reassignment-json-file PLAN',
  'kafka-topics.sh --create --topic gone --replica-assignment 3:1',
  'kafka-topics.sh --delete --topic gone',
];

/** Lists the znodes in the form of `znodes.txt`, without `/brokerlab`. */
export async function listTree(client: Caller): Promise<string> {
  const nodes = (await readTree(client, '/')).filter(({ path }) => !path.startsWith('/brokerlab'));
  return nodes
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map(
      ({ path, text, stat }) =>
        `${`${path}${stat.ephemeralOwner === 0n ? '' : ' (ephemeral)'} v${stat.version} ${text}`.trim()}\n`,
    )
    .join('');
}

/** Removes the values that differ between two runs of Apache Kafka, too. */
export function withoutChance(text: string): string {
  return text
    .replace(/("timestamp"|"topic_id"|"id"):"[^"]+"/g, '$1')
    .replace(/(salt|_key)=[^,]+/g, '$1')
    .replace(/("entity_path":"brokers\/)\d/g, '$1')
    .replace(/(?<="isr":\[)[\d,]+/g, (ids) => ids.split(',').sort().join())
    .replace(/\bzk(\d)/g, 'worker$1');
}

/**
 * Removes the counters of partitions and topics. Kafka's controller takes two or three writes for a reassignment or a
 * failover, and ours takes one.
 */
export function withoutSteps(text: string): string {
  return text
    .replace(/"leader_epoch":\d+/g, '"leader_epoch"')
    .replace(/^(\/brokers\/topics\/\S+) v\d+/gm, '$1');
}
