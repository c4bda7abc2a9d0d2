import {
  KafkaStreams,
  type KeyValueStore,
  type Processor,
  type ProcessorContext,
  PunctuationType,
  Record,
  Serdes,
  Stores,
  Topology,
} from 'brokerlab/streams';

class WordCounter implements Processor<string, string, string, number> {
  counts!: KeyValueStore<string, number>;

  init(context: ProcessorContext<string, number>) {
    this.counts = context.getStateStore('counts');
    context.schedule(1000, PunctuationType.STREAM_TIME, (time) => {
      for (const { key, value } of this.counts.all()) {
        context.forward(new Record(key, value, time));
      }
    });
  }

  process(record: Record<string, string>) {
    const words = record.value().toLowerCase().split(/[^\p{L}\p{M}\p{N}]+/u);
    for (const word of words.filter((each) => each !== '')) {
      const count = this.counts.get(word);
      this.counts.put(word, count === null ? 1 : count + 1);
    }
  }
}

const [str, long] = [Serdes.String(), Serdes.Long()];
const store = Stores.inMemoryKeyValueStore('counts');
const topology = new Topology()
  .addSource('source', 'inputTopic')
  .addProcessor('count', () => new WordCounter(), 'source')
  .addStateStore(Stores.keyValueStoreBuilder(store, str, long), 'count')
  .addSink('sink', 'outputTopic', str.serializer(), long.serializer(), 'count');

// Outside the lab, no pane draws the topology.
if (process.env['BOOTSTRAP_SERVERS']) console.log(`${topology.describe()}`);
const streams = new KafkaStreams(topology, {
  'application.id': 'word-counter',
  'bootstrap.servers': process.env['BOOTSTRAP_SERVERS'] ?? 'worker1:9092',
  // After a crash or a reload, Kafka waits this long for the old program.
  'consumer.session.timeout.ms': 6000,
  'consumer.heartbeat.interval.ms': 1000,
  // A crash repeats the records since the last commit. Default: 30 seconds.
  'commit.interval.ms': 500,
  'default.key.serde': Serdes.String(),
  'default.value.serde': Serdes.String(),
});
await streams.start();
