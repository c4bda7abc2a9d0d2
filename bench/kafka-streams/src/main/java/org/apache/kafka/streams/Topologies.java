package org.apache.kafka.streams;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/**
 * The recorded topologies. `src/streams/testing/recorded-topologies.ts` has the same ones in
 * TypeScript, with the same names.
 */
final class Topologies {
    /** An input record. Without a topic, time advances instead. */
    record Step(String topic, String key, String value, long timestamp) { }

    interface Build {
        Topology apply(Properties properties);
    }

    record Recipe(String name, Build builder, List<Step> steps) {
        Topology build(final Properties properties) {
            return builder.apply(properties);
        }
    }

    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Long> LONG = Serdes.Long();
    private static final Produced<String, Long> COUNTS = Produced.with(TEXT, LONG);
    private static final Serde<Windowed<String>> WINDOWED = WindowedSerdes.timeWindowedSerdeFrom(String.class, 10);
    private static final Serde<Windowed<String>> SESSIONS = WindowedSerdes.sessionWindowedSerdeFrom(String.class);
    private static final Produced<Windowed<String>, Long> WINDOW_COUNTS = Produced.with(WINDOWED, LONG);

    private final List<Recipe> recipes = new ArrayList<>();

    static List<Recipe> all() {
        final Topologies topologies = new Topologies();
        topologies.stateless();
        topologies.aggregates();
        topologies.tables();
        topologies.windows();
        topologies.joins();
        topologies.processors();
        topologies.stores();
        topologies.foreignKeys();
        topologies.cogroups();
        topologies.versions();
        topologies.transformers();
        return topologies.recipes;
    }

    private void dsl(final String name, final List<Step> steps, final Consumer<StreamsBuilder> program) {
        recipes.add(new Recipe(name, properties -> {
            final StreamsBuilder builder = new StreamsBuilder();
            program.accept(builder);
            return builder.build(properties);
        }, steps));
    }

    private void topology(final String name, final List<Step> steps, final Consumer<Topology> program) {
        recipes.add(new Recipe(name, properties -> {
            final Topology topology = new Topology();
            program.accept(topology);
            return topology;
        }, steps));
    }

    private static Step in(final String topic, final String key, final String value, final long timestamp) {
        return new Step(topic, key, value, timestamp);
    }

    private static Step pass(final long milliseconds) {
        return new Step(null, null, null, milliseconds);
    }

    /** Repeated and missing keys and values, and a late record. */
    private static final List<Step> LINES = List.of(
        in("in", "a", "one two", 10), in("in", "b", "two", 11), in("in", "a", "three", 30),
        in("in", null, "four", 31), in("in", "b", null, 32), in("in", "a", "two", 20), in("in", "c", "", 40));

    private static final List<Step> CHANGES = List.of(
        in("table", "a", "x", 10), in("table", "b", "y", 11), in("table", "a", "y", 12), in("table", "b", null, 13),
        in("table", "b", null, 14), in("table", "c", "x", 9), in("table", "a", "x", 8), in("table", null, "x", 15));

    private static final List<Step> TWO_SIDES = List.of(
        in("left", "a", "l1", 1000), in("right", "a", "r1", 1005), in("left", "b", "l2", 1006),
        in("right", "c", "r2", 1007), in("left", "a", "l3", 1010), in("right", "b", "r3", 1017),
        in("right", "a", "r4", 1016), in("left", null, "l4", 1018), in("right", "c", null, 1019),
        in("left", "c", "l5", 1020), in("left", "a", null, 1021), pass(5000), in("left", "d", "l6", 1100),
        in("right", "e", "r5", 1101), pass(5000), in("left", "z", "l7", 1200), in("right", "z", "r6", 1200));

    private static final List<Step> WINDOWED_LINES = List.of(
        in("in", "a", "x", 0), in("in", "a", "x", 4), in("in", "b", "x", 9), in("in", "a", "x", 10),
        in("in", "a", "x", 7), in("in", "b", "x", 25), in("in", "a", "x", 3), in("in", null, "x", 26),
        in("in", "a", null, 27), in("in", "a", "x", 26), pass(2000), in("in", "c", "x", 60), pass(2000),
        in("in", "c", "x", 100));

    private void stateless() {
        dsl("chain", LINES, b -> b.<String, String>stream("in")
            .filter((k, v) -> v != null)
            .filterNot((k, v) -> v.equals("three"))
            .mapValues(v -> v.toUpperCase())
            .mapValues((k, v) -> k + "-" + v)
            .flatMapValues(v -> List.of(v.split(" ")))
            .peek((k, v) -> { })
            .to("out"));
        dsl("chain-named", LINES, b -> b.<String, String>stream("in", Consumed.as("source"))
            .filter((k, v) -> v != null, Named.as("has-value"))
            .filterNot((k, v) -> v.equals("three"), Named.as("not-three"))
            .mapValues(v -> v.toUpperCase(), Named.as("upper"))
            .flatMapValues(v -> List.of(v.split(" ")), Named.as("words"))
            .peek((k, v) -> { }, Named.as("look"))
            .to("out", Produced.as("sink")));
        dsl("new-keys", LINES, b -> b.<String, String>stream("in")
            .selectKey((k, v) -> k + "1")
            .map((k, v) -> KeyValue.pair(k + "2", v))
            .flatMap((k, v) -> List.of(KeyValue.pair(k, v), KeyValue.pair(v, k)))
            .to("out"));
        dsl("new-keys-named", LINES, b -> b.<String, String>stream("in")
            .selectKey((k, v) -> k + "1", Named.as("select"))
            .map((k, v) -> KeyValue.pair(k + "2", v), Named.as("map"))
            .flatMap((k, v) -> List.of(KeyValue.pair(v, k)), Named.as("flat-map"))
            .to("out"));
        dsl("merge", List.of(in("left", "a", "1", 1), in("right", "b", "2", 2)), b -> b.<String, String>stream("left")
            .merge(b.stream("right"))
            .to("out"));
        dsl("merge-named", List.of(in("left", "a", "1", 1), in("right", "b", "2", 2)), b -> b.<String, String>stream("left")
            .merge(b.stream("right"), Named.as("both"))
            .to("out"));
        dsl("split", LINES, b -> b.<String, String>stream("in").filter((k, v) -> v != null)
            .split()
            .branch((k, v) -> v.startsWith("t"))
            .branch((k, v) -> v.startsWith("o"))
            .defaultBranch()
            .forEach((name, stream) -> stream.to("out-" + name.charAt(name.length() - 1))));
        dsl("split-named", LINES, b -> b.<String, String>stream("in").filter((k, v) -> v != null)
            .split(Named.as("by-"))
            .branch((k, v) -> v.startsWith("t"), Branched.as("t"))
            .branch((k, v) -> v.startsWith("o"), Branched.withConsumer(stream -> stream.to("out-o"), "o"))
            .noDefaultBranch()
            .forEach((name, stream) -> stream.to("out-" + name)));
        dsl("repartition", LINES, b -> b.<String, String>stream("in").selectKey((k, v) -> v).repartition().to("out"));
        dsl("repartition-named", LINES, b -> b.<String, String>stream("in").selectKey((k, v) -> v)
            .repartition(Repartitioned.<String, String>as("by-value").withNumberOfPartitions(5)).to("out"));
        dsl("foreach", LINES, b -> b.<String, String>stream("in").foreach((k, v) -> { }));
        dsl("topics", List.of(in("one", "a", "1", 1), in("two", "b", "2", 2)),
            b -> b.<String, String>stream(List.of("one", "two", "three", "fourth-topic")).to("out"));
        dsl("pattern", List.of(), b -> b.<String, String>stream(Pattern.compile("in-.*")).to("out"));
        dsl("same-source-twice", LINES, b -> {
            b.<String, String>stream("in").filter((k, v) -> v != null).to("one");
            b.<String, String>stream("in").mapValues(v -> "x").to("two");
        });
        dsl("to-table", LINES, b -> b.<String, String>stream("in").toTable().toStream().to("out"));
        dsl("to-table-store", LINES, b -> b.<String, String>stream("in")
            .toTable(Named.as("table"), Materialized.as("store")).toStream().to("out"));
        dsl("to-table-new-key", LINES, b -> b.<String, String>stream("in").selectKey((k, v) -> v)
            .toTable().toStream().to("out"));
    }

    private void aggregates() {
        dsl("count", LINES, b -> b.<String, String>stream("in").groupByKey().count().toStream().to("out", COUNTS));
        dsl("count-words", LINES, b -> b.<String, String>stream("in").filter((k, v) -> v != null)
            .flatMapValues(v -> List.of(v.split(" ")))
            .groupBy((k, v) -> v).count().toStream().to("out", COUNTS));
        dsl("count-named", LINES, b -> b.<String, String>stream("in").groupByKey()
            .count(Named.as("counter")).toStream(Named.as("changes")).to("out", COUNTS));
        dsl("count-store", LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> v)
            .count(Materialized.as("counts")).toStream().to("out", COUNTS));
        dsl("count-anonymous-store", LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> v)
            .count(Materialized.with(TEXT, LONG)).toStream().to("out", COUNTS));
        dsl("count-named-store", LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> v)
            .count(Named.as("counter"), Materialized.as("counts")).toStream().to("out", COUNTS));
        dsl("count-grouped-as", LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> v, Grouped.as("by-value"))
            .count().toStream().to("out", COUNTS));
        dsl("count-without-log", LINES, b -> b.<String, String>stream("in").groupByKey()
            .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts").withLoggingDisabled().withCachingDisabled())
            .toStream().to("out", COUNTS));
        dsl("reduce", LINES, b -> b.<String, String>stream("in").groupByKey()
            .reduce((x, y) -> x + "+" + y).toStream().to("out"));
        dsl("reduce-store", LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> v)
            .reduce((x, y) -> y, Named.as("last"), Materialized.as("values")).toStream().to("out"));
        dsl("aggregate", LINES, b -> b.<String, String>stream("in").groupByKey()
            .aggregate(() -> "", (k, v, all) -> all + v.length()).toStream().to("out"));
        dsl("aggregate-store", LINES, b -> b.<String, String>stream("in").groupByKey()
            .aggregate(() -> 0L, (k, v, sum) -> sum + v.length(), Materialized.with(TEXT, LONG))
            .toStream().to("out", COUNTS));
        dsl("two-aggregates", LINES, b -> {
            final KGroupedStream<String, String> grouped = b.<String, String>stream("in").groupBy((k, v) -> v);
            grouped.count().toStream().to("counts", COUNTS);
            grouped.reduce((x, y) -> y).toStream().to("last");
        });
        dsl("two-aggregates-named-group", LINES, b -> {
            final KGroupedStream<String, String> grouped =
                b.<String, String>stream("in").groupBy((k, v) -> v, Grouped.as("group"));
            grouped.count().toStream().to("counts", COUNTS);
            grouped.reduce((x, y) -> y).toStream().to("last");
        });
        dsl("aggregates-behind-map", LINES, b -> {
            final KStream<String, String> mapped = b.<String, String>stream("in").map((k, v) -> KeyValue.pair(v, k));
            mapped.filter((k, v) -> true).groupByKey().count().toStream().to("counts", COUNTS);
            mapped.groupByKey(Grouped.as("named")).reduce((x, y) -> y).toStream().to("last");
            mapped.mapValues(v -> "1").groupByKey().count().toStream().to("ones", COUNTS);
        });
        dsl("merge-and-count", List.of(in("left", "a", "1", 1), in("right", "a", "2", 2)), b ->
            b.<String, String>stream("left").selectKey((k, v) -> k).merge(b.<String, String>stream("right").selectKey((k, v) -> v))
                .groupByKey().count().toStream().to("out", COUNTS));
    }

    private void tables() {
        dsl("table", CHANGES, b -> b.<String, String>table("table").toStream().to("out"));
        dsl("table-store", CHANGES, b -> b.<String, String>table("table", Materialized.as("store")).toStream().to("out"));
        dsl("table-named", CHANGES, b -> b.<String, String>table("table", Consumed.as("people"), Materialized.as("store"))
            .toStream().to("out"));
        dsl("table-new-key", CHANGES, b -> b.<String, String>table("table").toStream((k, v) -> v + k).to("out"));
        dsl("table-filter", CHANGES, b -> b.<String, String>table("table").filter((k, v) -> v.equals("x")).toStream().to("out"));
        dsl("table-filter-store", CHANGES, b -> b.<String, String>table("table")
            .filterNot((k, v) -> v.equals("x"), Named.as("no-x"), Materialized.as("store")).toStream().to("out"));
        dsl("table-filter-anonymous-store", CHANGES, b -> b.<String, String>table("table")
            .filter((k, v) -> v.equals("x"), Materialized.with(TEXT, TEXT)).toStream().to("out"));
        dsl("table-map-values", CHANGES, b -> b.<String, String>table("table").mapValues(v -> v + v).toStream().to("out"));
        dsl("table-map-values-store", CHANGES, b -> b.<String, String>table("table")
            .mapValues((k, v) -> k + v, Materialized.as("store")).toStream().to("out"));
        dsl("table-count", CHANGES, b -> b.<String, String>table("table").groupBy((k, v) -> KeyValue.pair(v, k))
            .count().toStream().to("out", COUNTS));
        dsl("table-count-store", CHANGES, b -> b.<String, String>table("table")
            .groupBy((k, v) -> KeyValue.pair(v, k), Grouped.as("by-value"))
            .count(Materialized.as("counts")).toStream().to("out", COUNTS));
        dsl("table-reduce", CHANGES, b -> b.<String, String>table("table").groupBy((k, v) -> KeyValue.pair(v, k))
            .reduce((x, y) -> x + "+" + y, (x, y) -> x + "-" + y).toStream().to("out"));
        dsl("table-aggregate", CHANGES, b -> b.<String, String>table("table").filter((k, v) -> !k.equals("b"))
            .groupBy((k, v) -> KeyValue.pair(v, k))
            .aggregate(() -> "", (k, v, all) -> all + "+" + v, (k, v, all) -> all + "-" + v).toStream().to("out"));
        final List<Step> tables = List.of(in("left", "a", "l1", 1), in("right", "a", "r1", 3), in("left", "a", "l2", 2),
            in("right", "b", "r2", 4), in("left", "b", "l3", 5), in("left", "a", null, 6), in("right", "b", null, 7),
            in("right", "c", null, 8), in("left", null, "l4", 9));
        dsl("table-join", tables, b -> b.<String, String>table("left")
            .join(b.<String, String>table("right"), (l, r) -> l + r).toStream().to("out"));
        dsl("table-left-join", tables, b -> b.<String, String>table("left")
            .leftJoin(b.<String, String>table("right"), (l, r) -> l + r, Named.as("both")).toStream().to("out"));
        dsl("table-outer-join", tables, b -> b.<String, String>table("left")
            .outerJoin(b.<String, String>table("right"), (l, r) -> l + r, Materialized.as("joined")).toStream().to("out"));
        dsl("table-join-of-filtered", tables, b -> b.<String, String>table("left").filter((k, v) -> !v.equals("l2"))
            .join(b.<String, String>table("right").mapValues(v -> v + "!"), (l, r) -> l + r).toStream().to("out"));
    }

    private void windows() {
        final TimeWindows tumbling = TimeWindows.ofSizeWithNoGrace(ofMillis(10));
        dsl("window-count", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(tumbling).count().toStream().to("out", WINDOW_COUNTS));
        dsl("window-count-grace", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), ofMillis(20)))
            .count(Named.as("counter"), Materialized.as("counts")).toStream().to("out", WINDOW_COUNTS));
        dsl("window-count-anonymous-store", WINDOWED_LINES, b -> b.<String, String>stream("in").groupBy((k, v) -> k)
            .windowedBy(tumbling).count(Materialized.with(TEXT, LONG)).toStream().to("out", WINDOW_COUNTS));
        dsl("hopping-count", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), ofMillis(5)).advanceBy(ofMillis(4)))
            .count().toStream().to("out", WINDOW_COUNTS));
        dsl("window-reduce", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(tumbling).reduce((x, y) -> x + y).toStream((k, v) -> k.toString()).to("out"));
        dsl("window-aggregate", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(tumbling).aggregate(() -> "", (k, v, all) -> all + k, Materialized.as("all"))
            .toStream((k, v) -> k.toString()).to("out"));
        dsl("sliding-count", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(10), ofMillis(20)))
            .count().toStream().to("out", WINDOW_COUNTS));
        dsl("session-count", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(5), ofMillis(10)))
            .count().toStream().to("out", Produced.with(SESSIONS, LONG)));
        dsl("session-reduce", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ofMillis(5)))
            .reduce((x, y) -> x + y, Materialized.as("sessions")).toStream((k, v) -> k.toString()).to("out"));
        dsl("session-aggregate", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(5), ofMillis(30)))
            .aggregate(() -> "", (k, v, all) -> all + v, (k, x, y) -> x + "|" + y)
            .toStream((k, v) -> k.toString()).to("out"));
        dsl("window-suppress", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey(Grouped.with(TEXT, TEXT))
            .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), ofMillis(5))).count()
            .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())).toStream().to("out", WINDOW_COUNTS));
        dsl("window-suppress-named", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey(Grouped.with(TEXT, TEXT))
            .windowedBy(tumbling).count()
            .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()).withName("final"))
            .toStream().to("out", WINDOW_COUNTS));
        dsl("suppress-time-limit", LINES, b -> b.<String, String>stream("in").groupByKey().count()
            .suppress(Suppressed.untilTimeLimit(ofMillis(10), BufferConfig.maxRecords(2))).toStream().to("out", COUNTS));
        dsl("window-emit-final", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(tumbling).emitStrategy(EmitStrategy.onWindowClose()).count().toStream().to("out", WINDOW_COUNTS));
        dsl("sliding-emit-final", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(10), ofMillis(5)))
            .emitStrategy(EmitStrategy.onWindowClose()).count().toStream().to("out", WINDOW_COUNTS));
        dsl("session-emit-final", WINDOWED_LINES, b -> b.<String, String>stream("in").groupByKey()
            .windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(5), ofMillis(3)))
            .emitStrategy(EmitStrategy.onWindowClose()).count().toStream().to("out", Produced.with(SESSIONS, LONG)));
    }

    private void foreignKeys() {
        final List<Step> rows = List.of(
            in("left", "o1", "a", 10), in("right", "a", "Ann", 11), in("left", "o2", "a sixteen bytes.", 9),
            in("left", "o3", "b and more than two blocks of the hash function", 13), in("right", "a", "Amy", 14),
            in("left", "o1", "a again", 15), in("left", "o2", null, 16), in("right", "a", null, 17));
        final List<Step> moves = new ArrayList<>(rows);
        moves.addAll(List.of(in("right", "b", "Bob", 18), in("left", "o1", "b", 19), in("left", "o3", "c", 20)));
        dsl("foreign-key-join", moves, b -> b.<String, String>table("left")
            .join(b.<String, String>table("right"), v -> v.substring(0, 1), (l, r) -> l + r).toStream().to("out"));
        dsl("foreign-key-left-join", rows, b -> b.<String, String>table("left")
            .leftJoin(b.<String, String>table("right"), v -> v.substring(0, 1), (l, r) -> l + r,
                TableJoined.as("fk"), Materialized.as("joined")).toStream().to("out"));
    }

    private void joins() {
        final JoinWindows near = JoinWindows.ofTimeDifferenceAndGrace(ofMillis(10), ofMillis(5));
        dsl("stream-join", TWO_SIDES, b -> b.<String, String>stream("left")
            .join(b.<String, String>stream("right"), (l, r) -> l + r, near).to("out"));
        dsl("stream-join-late", List.of(in("left", "a", "1", 99), in("left", "a", "2", 109), in("right", "a", "3", 98),
            in("right", "a", "4", 105)), b -> b.<String, String>stream("left")
            .join(b.<String, String>stream("right"), (l, r) -> l + r,
                JoinWindows.ofTimeDifferenceWithNoGrace(ofMillis(5))).to("out"));
        dsl("stream-join-key", TWO_SIDES, b -> b.<String, String>stream("left")
            .join(b.<String, String>stream("right"), (k, l, r) -> k + l + r, near,
                StreamJoined.with(TEXT, TEXT, TEXT).withName("meet").withStoreName("met")).to("out"));
        dsl("stream-left-join", TWO_SIDES, b -> b.<String, String>stream("left")
            .leftJoin(b.<String, String>stream("right"), (l, r) -> l + r, near).to("out"));
        dsl("stream-outer-join", TWO_SIDES, b -> b.<String, String>stream("left")
            .outerJoin(b.<String, String>stream("right"), (l, r) -> l + r, near).to("out"));
        dsl("stream-outer-join-named", TWO_SIDES, b -> b.<String, String>stream("left")
            .outerJoin(b.<String, String>stream("right"), (l, r) -> l + r, near, StreamJoined.as("meet")).to("out"));
        dsl("stream-join-new-keys", TWO_SIDES, b -> b.<String, String>stream("left").selectKey((k, v) -> k)
            .join(b.<String, String>stream("right").selectKey((k, v) -> k), (l, r) -> l + r, near).to("out"));
        dsl("stream-join-before-after", TWO_SIDES, b -> b.<String, String>stream("left")
            .join(b.<String, String>stream("right"), (l, r) -> l + r,
                JoinWindows.ofTimeDifferenceWithNoGrace(ofMillis(10)).before(Duration.ZERO)).to("out"));
        dsl("self-join", TWO_SIDES.stream().filter(step -> !"right".equals(step.topic())).toList(), b -> {
            final KStream<String, String> left = b.stream("left");
            left.join(left, (l, r) -> l + r, near).to("out");
        });
        final List<Step> streamAndTable = List.of(in("table", "a", "t1", 1), in("in", "a", "s1", 2), in("in", "b", "s2", 3),
            in("table", "b", "t2", 4), in("in", "b", "s3", 3), in("table", "a", null, 5), in("in", "a", "s4", 6),
            in("in", null, "s5", 7), in("in", "a", null, 8));
        dsl("stream-table-join", streamAndTable, b -> b.<String, String>stream("in")
            .join(b.<String, String>table("table"), (s, t) -> s + t).to("out"));
        dsl("stream-table-left-join", streamAndTable, b -> b.<String, String>stream("in")
            .leftJoin(b.<String, String>table("table"), (s, t) -> s + t, Joined.as("look-up")).to("out"));
        dsl("stream-table-join-new-key", streamAndTable, b -> b.<String, String>stream("in").selectKey((k, v) -> k)
            .join(b.<String, String>table("table", Materialized.as("store")), (k, s, t) -> k + s + t).to("out"));
        dsl("stream-table-left-join-new-key", streamAndTable, b -> b.<String, String>stream("in").selectKey((k, v) -> k)
            .leftJoin(b.<String, String>table("table"), (s, t) -> s + t).to("out"));
        dsl("stream-global-join", streamAndTable, b -> {
            final GlobalKTable<String, String> table = b.globalTable("table");
            b.<String, String>stream("in").join(table, (k, v) -> k, (s, t) -> s + t).to("out");
        });
        dsl("stream-global-left-join", streamAndTable, b -> {
            final GlobalKTable<String, String> table = b.globalTable("table", Materialized.as("everywhere"));
            b.<String, String>stream("in").leftJoin(table, (k, v) -> k, (s, t) -> s + t, Named.as("look-up")).to("out");
        });
        dsl("count-join-table", LINES, b -> {
            final KStream<String, String> in = b.stream("in");
            final KTable<String, Long> counts = in.groupByKey().count();
            in.join(counts, (v, count) -> v + count).to("out");
        });
    }

    /** Counts words, and forwards all counts when a punctuator runs. */
    private static final class WordCounter extends ContextualProcessor<String, String, String, String> {
        private final PunctuationType type;
        private KeyValueStore<String, Long> counts;

        WordCounter(final PunctuationType type) {
            this.type = type;
        }

        @Override
        public void init(final ProcessorContext<String, String> context) {
            super.init(context);
            counts = context.getStateStore("counts");
            context.schedule(ofMillis(20), type, timestamp -> {
                try (var all = counts.all()) {
                    all.forEachRemaining(entry ->
                        context.forward(new Record<>(entry.key, entry.value.toString(), timestamp)));
                }
            });
        }

        @Override
        public void process(final Record<String, String> record) {
            if (record.value() == null) return;
            for (final String word : record.value().split(" ")) {
                final Long count = counts.get(word);
                counts.put(word, count == null ? 1L : count + 1);
            }
        }
    }

    private static StoreBuilder<KeyValueStore<String, Long>> countStore() {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("counts"), TEXT, LONG);
    }

    private static final class Upper implements Processor<String, String, String, String> {
        private ProcessorContext<String, String> context;

        @Override
        public void init(final ProcessorContext<String, String> context) {
            this.context = context;
        }

        @Override
        public void process(final Record<String, String> record) {
            if (record.value() == null) return;
            context.forward(record.withValue(record.value().toUpperCase()));
        }
    }

    private static final class Exclaim implements FixedKeyProcessor<String, String, String> {
        private FixedKeyProcessorContext<String, String> context;

        @Override
        public void init(final FixedKeyProcessorContext<String, String> context) {
            this.context = context;
        }

        @Override
        public void process(final FixedKeyRecord<String, String> record) {
            if (record.value() == null) return;
            context.forward(record.withValue(record.value() + "!"));
        }
    }

    private void processors() {
        final List<Step> steps = new ArrayList<>(LINES);
        steps.add(pass(50));
        steps.add(in("in", "a", "one", 95));
        topology("processor-stream-time", steps, t -> t.addSource("Source", "in")
            .addProcessor("Process", () -> new WordCounter(PunctuationType.STREAM_TIME), "Source")
            .addStateStore(countStore(), "Process")
            .addSink("Sink", "out", "Process"));
        topology("processor-wall-clock", steps, t -> t.addSource("Source", "in")
            .addProcessor("Process", () -> new WordCounter(PunctuationType.WALL_CLOCK_TIME), "Source")
            .addStateStore(countStore().withCachingEnabled(), "Process")
            .addSink("Sink", "out", "Process"));
        topology("processor-two-sinks", LINES, t -> t.addSource("Source", "in")
            .addProcessor("Upper", Upper::new, "Source")
            .addSink("One", "one", "Upper")
            .addSink("Two", "two", "Upper", "Source"));
        topology("processor-shared-store", List.of(in("left", "a", "1", 1), in("right", "b", "2", 2)), t -> t
            .addSource("Left", "left").addSource("Right", "right")
            .addProcessor("A", () -> new WordCounter(PunctuationType.STREAM_TIME), "Left")
            .addProcessor("B", () -> new WordCounter(PunctuationType.STREAM_TIME), "Right")
            .addStateStore(countStore(), "A", "B")
            .addSink("Sink", "out", "A", "B"));
        dsl("dsl-process", LINES, b -> b.<String, String>stream("in").process(Upper::new).to("out"));
        dsl("dsl-process-store", LINES, b -> {
            b.addStateStore(countStore());
            b.<String, String>stream("in")
                .process(() -> new WordCounter(PunctuationType.STREAM_TIME), Named.as("counter"), "counts").to("out");
        });
        dsl("dsl-process-then-count", LINES, b -> b.<String, String>stream("in").process(Upper::new)
            .groupByKey().count().toStream().to("out", COUNTS));
        dsl("dsl-process-values", LINES, b -> b.<String, String>stream("in").processValues(Exclaim::new)
            .groupByKey().count().toStream().to("out", COUNTS));
        dsl("dsl-process-values-named", LINES, b -> b.<String, String>stream("in")
            .selectKey((k, v) -> v).processValues(Exclaim::new, Named.as("exclaim")).toTable().toStream().to("out"));
    }

    private void stores() {
        final List<Step> steps = List.of(in("table", "a", "one", 1), in("in", "a", "x", 2), in("in", "b", "y", 3),
            in("table", "b", "two", 4), in("in", "b", "z", 5));
        topology("global-store", steps, t -> t
            .addGlobalStore(StoreProcessors.everywhere().withLoggingDisabled(), "Table", TEXT.deserializer(),
                TEXT.deserializer(), "table", "Fill", StoreProcessors.Fill::new)
            .addSource("Source", "in")
            .addProcessor("LookUp", StoreProcessors.LookUp::new, "Source")
            .addSink("Sink", "out", "LookUp"));
        dsl("dsl-global-store", steps, b -> {
            b.addGlobalStore(StoreProcessors.everywhere(), "table", Consumed.with(TEXT, TEXT), StoreProcessors.Fill::new);
            b.<String, String>stream("in").process(StoreProcessors.LookUp::new).to("out");
        });
        dsl("dsl-global-store-named", steps, b -> {
            b.addGlobalStore(StoreProcessors.everywhere(), "table", Consumed.with(TEXT, TEXT).withName("fill"),
                StoreProcessors.Fill::new);
            b.<String, String>stream("in").process(StoreProcessors.LookUp::new).to("out");
        });
        topology("processor-window-store", WINDOWED_LINES, t -> t.addSource("Source", "in")
            .addProcessor("Latest", StoreProcessors.Latest::new, "Source")
            .addStateStore(StoreProcessors.latest(), "Latest")
            .addSink("Sink", "out", "Latest"));
        topology("processor-session-store", WINDOWED_LINES, t -> t.addSource("Source", "in")
            .addProcessor("Visits", StoreProcessors.Visits::new, "Source")
            .addStateStore(StoreProcessors.visits(), "Visits")
            .addSink("Sink", "out", "Visits"));
        dsl("to-extractor", LINES, b -> b.<String, String>stream("in").filter((k, v) -> k != null)
            .to(new StoreProcessors.ByKey()));
    }

    private static CogroupedKStream<String, String> bothSides(final StreamsBuilder b) {
        return b.<String, String>stream("left").groupByKey().<String>cogroup((k, v, all) -> all + "<" + v)
            .cogroup(b.<String, String>stream("right").groupByKey(), (k, v, all) -> all + ">" + v);
    }

    private void cogroups() {
        dsl("cogroup", TWO_SIDES, b -> bothSides(b).aggregate(() -> "").toStream().to("out"));
        dsl("cogroup-named", TWO_SIDES, b -> bothSides(b).aggregate(() -> "", Named.as("both"), Materialized.as("all")).toStream().to("out"));
        dsl("cogroup-new-keys", TWO_SIDES, b -> {
            final CogroupedKStream<String, String> streams = b.<String, String>stream("left").groupBy((k, v) -> "x")
                .<String>cogroup((k, v, all) -> all + v)
                .cogroup(b.<String, String>stream("right").groupBy((k, v) -> "x", Grouped.as("rights")), (k, v, all) -> v + all);
            streams.aggregate(() -> "one").toStream().to("out");
            streams.aggregate(() -> "two").toStream().to("out");
        });
        dsl("cogroup-tumbling", TWO_SIDES, b -> bothSides(b).windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), ofMillis(5)))
            .aggregate(() -> "", Materialized.with(TEXT, TEXT)).suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
            .toStream().to("out"));
        dsl("cogroup-sliding", TWO_SIDES, b -> bothSides(b).windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(10), ofMillis(5)))
            .aggregate(() -> "", Materialized.with(TEXT, TEXT)).toStream().to("out"));
        dsl("cogroup-sessions", TWO_SIDES, b -> bothSides(b).windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ofMillis(10)))
            .aggregate(() -> "", (k, first, second) -> first + second, Materialized.with(TEXT, TEXT)).toStream().to("out"));
    }

    /** Late versions, deletions, and times before the history of 20 ms. */
    private static final List<Step> VERSIONS = List.of(
        in("right", "a", "r1", 100), in("left", "a", "l1", 105), in("right", "a", "r3", 110), in("right", "a", "r2", 104),
        in("left", "a", "l2", 104), in("left", "a", "l3", 99), in("right", "a", null, 115), in("right", "a", "r4", 112),
        in("left", "a", "l4", 113), in("left", "a", "l5", 116), in("right", "b", "r5", 100), in("right", "c", "r6", 140),
        in("right", "a", "r7", 119), in("left", "a", "l6", 111), in("left", "b", "l7", 101), in("left", "c", "l8", 141),
        in("left", "c", null, 142), in("right", "c", "r8", 141), in("left", "c", "l9", 141), in("left", "z", "l0", 200));

    private static KTable<String, String> versioned(final StreamsBuilder b, final String topic) {
        return b.table(topic, Materialized.<String, String>as(Stores.persistentVersionedKeyValueStore(topic + "s", ofMillis(20))));
    }

    private void versions() {
        dsl("versioned-look-up", VERSIONS, b -> b.<String, String>stream("left")
            .leftJoin(versioned(b, "right").mapValues(v -> v + "!"), (l, r) -> l + r).to("out"));
        dsl("versioned-grace", VERSIONS, b -> b.<String, String>stream("left")
            .leftJoin(versioned(b, "right"), (l, r) -> l + r, Joined.with(TEXT, TEXT, TEXT).withGracePeriod(ofMillis(10))).to("out"));
        dsl("versioned-table-join", VERSIONS, b -> versioned(b, "left")
            .outerJoin(versioned(b, "right").filter((k, v) -> !v.equals("r3")), (l, r) -> l + r).toStream().to("out"));
        dsl("versioned-regroup", VERSIONS, b -> versioned(b, "left").toStream().merge(versioned(b, "right")
            .groupBy((k, v) -> KeyValue.pair("all", v)).reduce((all, v) -> all + "+" + v, (all, v) -> all + "-" + v).toStream()).to("out"));
    }

    /** Numbers the changes of each key, deletions too. */
    private static final class Numberer implements ValueTransformerWithKey<String, String, String> {
        private org.apache.kafka.streams.processor.ProcessorContext context;

        @Override
        public void init(final org.apache.kafka.streams.processor.ProcessorContext context) {
            this.context = context;
        }

        @Override
        public String transform(final String key, final String value) {
            final KeyValueStore<String, String> store = context.getStateStore("seen");
            store.put(key, store.get(key) + "|");
            return value + store.get(key) + context.timestamp();
        }

        @Override
        public void close() { }
    }

    private static KTable<String, String> withSeen(final StreamsBuilder b) {
        return b.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("seen"), TEXT, TEXT)).table("table");
    }

    private void transformers() {
        dsl("transform-values", CHANGES, b -> withSeen(b)
            .transformValues(Numberer::new, Materialized.with(TEXT, TEXT), "seen").toStream().to("out"));
        dsl("transform-values-stored", CHANGES, b -> withSeen(b)
            .transformValues(Numberer::new, Materialized.as("numbered"), Named.as("number"), "seen")
            .groupBy((k, v) -> KeyValue.pair(v, v)).count().toStream().to("out", COUNTS));
    }

    private Topologies() {
    }
}
