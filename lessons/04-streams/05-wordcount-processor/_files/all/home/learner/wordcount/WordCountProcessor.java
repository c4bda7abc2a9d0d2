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
