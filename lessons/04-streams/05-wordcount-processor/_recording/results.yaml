# The results of a real run. Do not edit them: record the lesson again.
checksum: 566b2940aa97
format: 2
inputs:
  setup: 89a5001fae80
  steps:
    - id: run
      actions: 6e8799b573a3
      files: b4ac9d80f714
    - id: clock
      actions: c604e0c0d286
      files: 4f53cda18c2b
    - id: types
      actions: 757de2b7bd31
      files: 4f53cda18c2b
    - id: close
      actions: faf04cfb685f
      files: 4f53cda18c2b
    - id: task
      actions: a8631b834b8e
      files: 4f53cda18c2b
steps:
  run:
    - files:
        worker1:/home/learner/wordcount/WordCountProcessor.ts: |-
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
    - runs:
        - command: node wordcount/WordCountProcessor.ts
          terminal: worker1-2
          output: ""
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic outputTopic --from-beginning --property print.key=true --property value.deserializer=org.apache.kafka.common.serialization.LongDeserializer
          terminal: worker1-3
          output: ""
    - runs:
        - command: echo 'Hello Kafka' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          hello   1
          kafka   1
  clock:
    - {}
    - runs:
        - command: node wordcount/WordCountProcessor.ts
          terminal: worker1-2
          output: ""
      terminals:
        worker1-3: |-
          hello   1
          kafka   1
          hello   1
          kafka   1
          hello   1
          kafka   1
          hello   1
          kafka   1
    - runs:
        - command: echo tick | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          hello   1
          kafka   1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
  types:
    - terminals:
        worker1-3: |-
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
    - runs:
        - command: kafka-topics.sh --bootstrap-server worker1:9092 --create --topic reportTopic
          terminal: worker1
          output: Created topic reportTopic.
      terminals:
        worker1-3: |-
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
          hello   1
          kafka   1
          tick    1
    - runs:
        - command: node wordcount/WordCountProcessor.ts
          terminal: worker1-2
          output: ""
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic reportTopic --from-beginning --property print.key=true
          terminal: worker1-3
          output: |-
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
            hello   1 times
            kafka   1 times
            tick    1 times
    - runs:
        - command: echo 'text goes in and text comes out' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
  close:
    - terminals:
        worker1-3: |-
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
    - runs:
        - command: kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group word-counter --state
          terminal: worker1-2
          output: |-
            Consumer group 'word-counter' has no active members.

            GROUP                     COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE           #MEMBERS
            word-counter              localhost:9092  (1)                            Empty           0
      terminals:
        worker1-3: |-
          and     1 times
          comes   1 times
          goes    1 times
          hello   1 times
          in      1 times
          kafka   1 times
          out     1 times
          text    2 times
          tick    1 times
