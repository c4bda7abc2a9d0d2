# The results of a real run. Do not edit them: record the lesson again.
checksum: 86a87303b9bb
format: 2
inputs:
  setup: 89a5001fae80
  steps:
    - id: run
      actions: c30c20778303
      files: b4ac9d80f714
    - id: clock
      actions: 8f17bef0be16
      files: 4f53cda18c2b
    - id: types
      actions: 1de3a2c66146
      files: 4f53cda18c2b
    - id: close
      actions: faf04cfb685f
      files: 4f53cda18c2b
    - id: task
      actions: 7922b2976c04
      files: 4f53cda18c2b
steps:
  run:
    - files:
        worker1:/home/learner/wordcount/WordCountProcessor.java: |-
          import java.time.Duration;
          import java.util.*;
          import org.apache.kafka.common.serialization.*;
          import org.apache.kafka.streams.*;
          import org.apache.kafka.streams.processor.PunctuationType;
          import org.apache.kafka.streams.processor.api.*;
          import org.apache.kafka.streams.processor.api.Record;
          import org.apache.kafka.streams.state.*;

          public class WordCountProcessor {
            static class WordCounter implements Processor<String, String, String, Long> {
              private KeyValueStore<String, Long> counts;

              @Override
              public void init(ProcessorContext<String, Long> context) {
                counts = context.getStateStore("counts");
                Duration second = Duration.ofSeconds(1);
                context.schedule(second, PunctuationType.STREAM_TIME, time -> {
                  try (KeyValueIterator<String, Long> all = counts.all()) {
                    while (all.hasNext()) {
                      KeyValue<String, Long> each = all.next();
                      context.forward(new Record<>(each.key, each.value, time));
                    }
                  }
                });
              }

              @Override
              public void process(Record<String, String> record) {
                String line = record.value().toLowerCase();
                for (String word : line.split("[^\\p{L}\\p{M}\\p{N}]+")) {
                  if (word.isEmpty()) continue;
                  Long count = counts.get(word);
                  counts.put(word, count == null ? 1 : count + 1);
                }
              }
            }

            public static void main(String[] args) {
              Serde<String> str = Serdes.String();
              Serde<Long> num = Serdes.Long();
              var store = Stores.inMemoryKeyValueStore("counts");
              Topology topology = new Topology()
                .addSource("source", "inputTopic")
                .addProcessor("count", () -> new WordCounter(), "source")
                .addStateStore(Stores.keyValueStoreBuilder(store, str, num), "count")
                .addSink("sink", "outputTopic", str.serializer(), num.serializer(), "count");

              KafkaStreams streams = new KafkaStreams(topology, settings());
              Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
              streams.start();
            }

            static Properties settings() {
              Properties props = new Properties();
              props.put("application.id", "word-counter");
              props.put("bootstrap.servers", "worker1:9092");
              // After a crash or a reload, Kafka waits this long for the old program.
              props.put("consumer.session.timeout.ms", 6000);
              props.put("consumer.heartbeat.interval.ms", 1000);
              // A crash repeats the records since the last commit. Default: 30 seconds.
              props.put("commit.interval.ms", 500);
              props.put("default.key.serde", Serdes.StringSerde.class);
              props.put("default.value.serde", Serdes.StringSerde.class);
              return props;
            }
          }
    - runs:
        - command: java wordcount/WordCountProcessor.java
          terminal: worker1-2
          output: The lab has no JVM. It translates this program to JavaScript, and runs it on its own Kafka Streams.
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
        - command: java wordcount/WordCountProcessor.java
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
        - command: java wordcount/WordCountProcessor.java
          terminal: worker1-2
          output: ""
      terminals:
        worker1-3: |-
          hello   1
          kafka   1
          tick    1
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
    - runs:
        - command: echo 'text goes in and text comes out' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          hello   1 times
          kafka   1 times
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
    - files:
        worker1:/home/learner/wordcount/WordCountProcessor.java: |-
          import java.time.Duration;
          import java.util.*;
          import org.apache.kafka.common.serialization.*;
          import org.apache.kafka.streams.*;
          import org.apache.kafka.streams.processor.PunctuationType;
          import org.apache.kafka.streams.processor.api.*;
          import org.apache.kafka.streams.processor.api.Record;
          import org.apache.kafka.streams.state.*;

          public class WordCountProcessor {
            …
              private KeyValueStore<String, Long> counts;

              @Override
              …
                counts = context.getStateStore("counts");
                Duration second = Duration.ofSeconds(1);
                context.schedule(second, PunctuationType.WALL_CLOCK_TIME, time -> {
                  try (KeyValueIterator<String, Long> all = counts.all()) {
                    while (all.hasNext()) {
                      KeyValue<String, Long> each = all.next();
                      …
                    }
                  }
                });
              }

              @Override
              public void process(Record<String, String> record) {
                String line = record.value().toLowerCase();
                for (String word : line.split("[^\\p{L}\\p{M}\\p{N}]+")) {
                  if (word.isEmpty()) continue;
                  Long count = counts.get(word);
                  counts.put(word, count == null ? 1 : count + 1);
                }
              }
            }

            public static void main(String[] args) {
              Serde<String> str = Serdes.String();
              Serde<Long> num = Serdes.Long();
              var store = Stores.inMemoryKeyValueStore("counts");
              Topology topology = new Topology()
                .addSource("source", "inputTopic")
                .addProcessor("count", () -> new WordCounter(), "source")
                .addStateStore(Stores.keyValueStoreBuilder(store, str, num), "count")
                …

              KafkaStreams streams = new KafkaStreams(topology, settings());
              Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
              streams.start();
            }

            static Properties settings() {
              Properties props = new Properties();
              props.put("application.id", "word-counter");
              props.put("bootstrap.servers", "worker1:9092");
              // After a crash or a reload, Kafka waits this long for the old program.
              props.put("consumer.session.timeout.ms", 6000);
              props.put("consumer.heartbeat.interval.ms", 1000);
              // A crash repeats the records since the last commit. Default: 30 seconds.
              props.put("commit.interval.ms", 500);
              props.put("default.key.serde", Serdes.StringSerde.class);
              props.put("default.value.serde", Serdes.StringSerde.class);
              return props;
            }
          }
      runs:
        - command: kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group word-counter --state
          terminal: worker1-2
          output: |-
            Consumer group 'word-counter' has no active members.

            GROUP                     COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE           #MEMBERS
            word-counter              localhost:9092  (1)                            Empty           0
