package course;

import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;

public class Counter {
  public static void main(String[] args) {
    StreamsBuilder builder = new StreamsBuilder();
    builder
        .<String, String>stream("colours")
        .groupBy((key, colour) -> colour)
        .count(Materialized.as("counts"))
        .toStream()
        .mapValues(count -> count + " times")
        .to("colour-counts");

    Properties settings = Application.settings("counter");
    settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 500);
    settings.put(StreamsConfig.consumerPrefix(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG), 6000);
    Application.run(builder.build(), settings);
  }
}
