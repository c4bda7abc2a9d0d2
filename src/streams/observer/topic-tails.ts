import { shownBytes } from '../../base/shown-bytes.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import type { ClientProperties } from '../../kafka/client/connection/client-config.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import {
  formatTopicPartition,
  type TopicPartition,
} from '../../kafka/client/connection/topic-partition.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { type ObservedRecord, type ObservedTopic, shownRowsMax } from './observation.ts';

const recordsPerPartition = 10;
const pollMs = 100;
const earliest = -2;
const latest = -1;

/** Reads the newest records of topics from the cluster. It skips the older records of a busy topic. */
export class TopicTails {
  readonly #names: readonly string[];
  readonly #admin: Admin;
  readonly #consumer: Consumer;
  readonly #records = new Map<string, readonly ObservedRecord[]>();

  constructor(ports: ClientPorts, properties: ClientProperties, names: readonly string[]) {
    const own = { ...properties, 'auto.offset.reset': 'earliest', 'fetch.max.wait.ms': '100' };
    this.#names = names;
    this.#admin = Admin.create(ports, own);
    this.#consumer = new Consumer(ports, own);
  }

  get topics(): readonly ObservedTopic[] {
    const partitions = this.#consumer.assignment;
    return this.#names.map((name) => ({
      name,
      records: partitions
        .filter(({ topic }) => topic === name)
        .flatMap((each) => this.#recordsOf(each))
        .slice(0, shownRowsMax),
    }));
  }

  /** Reads new records. Rejects with a ClientError. */
  async refresh(): Promise<void> {
    const consumer = this.#consumer;
    if (consumer.assignment.length === 0) {
      const partitions = await Promise.all(this.#names.map((name) => consumer.partitionsFor(name)));
      consumer.assign(partitions.flat());
    }
    if (!(await this.#seekToTails())) return;
    for (const polled of await consumer.poll(pollMs)) {
      const added = polled.records.slice(-recordsPerPartition).map(({ offset, key, value }) => ({
        partition: polled.partition,
        offset,
        key: shownBytes(key),
        value: shownBytes(value),
      }));
      const records = [...this.#recordsOf(polled), ...added].slice(-recordsPerPartition);
      this.#records.set(formatTopicPartition(polled), records);
    }
  }

  async close(): Promise<void> {
    this.#admin.close();
    await this.#consumer.close();
  }

  /** Also forgets records that the broker has deleted. Returns false if no partition has new records. */
  async #seekToTails(): Promise<boolean> {
    const consumer = this.#consumer;
    const offsetsAt = (timestamp: number) => {
      const asked = consumer.assignment.map((each) => ({ ...each, timestamp }));
      return this.#admin.listOffsets(asked, consumer.config.isolation);
    };
    const starts = new Map(
      (await offsetsAt(earliest)).map((each) => [formatTopicPartition(each), each.offset]),
    );
    let isBehind = false;
    for (const end of await offsetsAt(latest)) {
      const name = formatTopicPartition(end);
      const start = starts.get(name) ?? 0;
      this.#records.set(
        name,
        this.#recordsOf(end).filter(({ offset }) => start <= offset),
      );
      const position = consumer.position(end) ?? -1;
      const tail = Math.max(start, end.offset - recordsPerPartition);
      if (position < tail) consumer.seek(end, tail);
      if (position < end.offset) isBehind = true;
    }
    return isBehind;
  }

  #recordsOf(partition: TopicPartition): readonly ObservedRecord[] {
    return this.#records.get(formatTopicPartition(partition)) ?? [];
  }
}
