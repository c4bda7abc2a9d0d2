import type { AdvertisedAddress } from '../../kafka/embedded/advertised-listener.ts';
import type { EmbeddedTopic, KafkaOptions } from '../../kafka/embedded/kafka-options.ts';
import { type Arguments, UsageError } from './command.ts';

/** The command chooses these for each broker. */
const ownSettings =
  /^((advertised\.)?listeners|listener\.security\.protocol\.map|log\.dirs?|(node|broker)\.id|process\.roles|controller\.quorum\.voters)$/;

/** Reads `--topic`, `--set` and `--advertise` of `brokerlab kafka`. Throws UsageError. */
export function readKafkaFlags(args: Arguments): KafkaOptions {
  const address = args.text('advertise');
  const topics = args.all('topic').flatMap((list) => list.split(',').map(readTopic));
  return {
    topics: [...new Map(topics.map((topic) => [topic.name, topic])).values()],
    properties: Object.fromEntries(args.all('set').map(readSetting)),
    ...(address !== undefined && { advertised: readAddress(address) }),
  };
}

function readTopic(text: string): EmbeddedTopic {
  const [, name, partitions = '1'] = /^([\w.-]+)(?::([1-9]\d{0,3}))?$/.exec(text.trim()) ?? [];
  if (name !== undefined) return { name, partitions: Number(partitions) };
  throw new UsageError(`--topic must be like orders or orders:3, but is '${text}'.`);
}

function readSetting(text: string): readonly [string, string] {
  const [, name, value = ''] = /^([\w.-]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined) throw new UsageError('--set must be like num.partitions=3.');
  if (!ownSettings.test(name)) return [name, value];
  throw new UsageError(
    `--set cannot change ${name}. See --host, --port, --advertise and --dir, or use kafka-server-start.`,
  );
}

function readAddress(text: string): AdvertisedAddress {
  const [, host, port] = /^([\w.-]+|\[[\da-f:]+\])(?::([1-9]\d*))?$/i.exec(text) ?? [];
  if (host === undefined || host === '0.0.0.0' || Number(port) > 65_535)
    throw new UsageError(`--advertise must be like kafka or kafka:29092, but is '${text}'.`);
  return { host, port: port === undefined ? undefined : Number(port) };
}
