package org.apache.kafka.streams;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Runs one of the applications that src/streams/testing/applications.ts has too, against a cluster, until the process
 * is stopped. Arguments: the application's name, then its configuration as name=value.
 */
public final class Applications {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Produced<String, Long> COUNTS = Produced.with(TEXT, Serdes.Long());
    private static final TimeWindows TEN_SECONDS = TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10));

    private static final TimeWindows WITH_GRACE =
        TimeWindows.ofSizeAndGrace(Duration.ofSeconds(10), Duration.ofDays(1));

    private static final Map<String, Consumer<StreamsBuilder>> PROGRAMS = new TreeMap<>(Map.of(
        "word-count", builder -> words(builder)
            .groupBy((key, word) -> word)
            .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts"))
            .toStream()
            .to("output", COUNTS),
        "windowed-count", builder -> words(builder)
            .groupBy((key, word) -> word)
            .windowedBy(WITH_GRACE)
            .count()
            .toStream(Applications::windowName)
            .to("output", COUNTS),
        "session-count", builder -> words(builder)
            .groupBy((key, word) -> word)
            .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofSeconds(10), Duration.ofDays(1)))
            .count()
            .toStream(Applications::windowName)
            .to("output", COUNTS),
        "key-count", builder -> builder.<String, String>stream("input").groupByKey().count().toStream().to("output", COUNTS),
        "final-count", builder -> words(builder)
            .groupBy((key, word) -> word)
            .windowedBy(TEN_SECONDS)
            .emitStrategy(EmitStrategy.onWindowClose())
            .count()
            .toStream(Applications::windowName)
            .to("output", COUNTS),
        "join", builder -> builder.<String, String>stream("input")
            .join(
                builder.<String, String>stream("other"),
                (value, other) -> value + "+" + other,
                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5)))
            .to("output"),
        "suppress", builder -> words(builder)
            .groupBy((key, word) -> word, Grouped.with(TEXT, TEXT))
            .windowedBy(TEN_SECONDS)
            .count()
            .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
            .toStream(Applications::windowName)
            .to("output", COUNTS)));

    private static KStream<String, String> words(final StreamsBuilder builder) {
        return builder.stream("input", Consumed.with(TEXT, TEXT))
            .flatMapValues(line -> Arrays.asList(line.split(" ")));
    }

    private static <V> String windowName(final Windowed<String> key, final V value) {
        return key.key() + "@" + key.window().start();
    }

    public static void main(final String[] args) {
        final Properties properties = new Properties();
        properties.put("default.key.serde", Serdes.StringSerde.class.getName());
        properties.put("default.value.serde", Serdes.StringSerde.class.getName());
        Arrays.stream(args).skip(1).map(each -> each.split("=", 2))
            .forEach(pair -> properties.put(pair[0], pair[1]));
        // Without a TopologyConfig, the builder ignores default.dsl.store.
        final StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(properties)));
        PROGRAMS.get(args[0]).accept(builder);
        final KafkaStreams streams = new KafkaStreams(builder.build(), properties);
        streams.setStateListener((state, before) -> System.out.println(state));
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private Applications() {
    }
}
