import java.util.*;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class WordCount {
  static List<String> words(String line) {
    String[] parts = line.toLowerCase().split("[^\\p{L}\\p{M}\\p{N}]+");
    return Arrays.stream(parts).filter(word -> !word.isEmpty()).toList();
  }

  public static void main(String[] args) {
    StreamsBuilder builder = new StreamsBuilder();
    builder
      .<String, String>stream("inputTopic")
      .flatMapValues(line -> words(line))
      .groupBy((key, word) -> word)
      .count()
      .toStream()
      .to("outputTopic", Produced.with(Serdes.String(), Serdes.Long()));

    KafkaStreams streams = new KafkaStreams(builder.build(), settings());
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }

  static Properties settings() {
    Properties props = new Properties();
    props.put("application.id", "streams-wordcount");
    props.put("bootstrap.servers", "worker1:9092");
    // After a crash or a reload, Kafka waits this long for the old program.
    props.put("consumer.session.timeout.ms", 6000);
    props.put("consumer.heartbeat.interval.ms", 1000);
    props.put("default.key.serde", Serdes.StringSerde.class);
    props.put("default.value.serde", Serdes.StringSerde.class);
    props.put("statestore.cache.max.bytes", 0);
    props.put("commit.interval.ms", 500);
    return props;
  }
}
