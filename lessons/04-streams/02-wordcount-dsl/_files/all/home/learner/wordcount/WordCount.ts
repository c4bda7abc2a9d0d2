import {
  KafkaStreams, Produced, Serdes, StreamsBuilder,
} from 'brokerlab/streams';

const words = (line: string) => line.toLowerCase()
  .split(/[^\p{L}\p{M}\p{N}]+/u).filter((word) => word !== '');

const builder = new StreamsBuilder();
builder
  .stream<string, string>('inputTopic')
  .flatMapValues((line) => words(line))
  .groupBy((_key, word) => word)
  .count()
  .toStream()
  .to('outputTopic', Produced.with(Serdes.String(), Serdes.Long()));

const topology = builder.build();
// Outside the lab, no pane draws the topology.
if (process.env['BOOTSTRAP_SERVERS']) console.log(`${topology.describe()}`);
const streams = new KafkaStreams(topology, {
  'application.id': 'streams-wordcount',
  'bootstrap.servers': process.env['BOOTSTRAP_SERVERS'] ?? 'worker1:9092',
  // After a crash or a reload, Kafka waits this long for the old program.
  'consumer.session.timeout.ms': 6000,
  'consumer.heartbeat.interval.ms': 1000,
  'default.key.serde': Serdes.String(),
  'default.value.serde': Serdes.String(),
  'statestore.cache.max.bytes': 0,
  'commit.interval.ms': 500,
});
await streams.start();
