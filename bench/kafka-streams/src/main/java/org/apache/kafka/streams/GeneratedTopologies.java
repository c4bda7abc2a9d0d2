package org.apache.kafka.streams;

import static java.time.Duration.ofMillis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Reads scenarios of src/streams/testing/generator as a JSON array, and prints the description and
 * the output of each. The file operators.ts there has the same operators.
 */
public final class GeneratedTopologies {
    private static final Serde<String> TEXT = Serdes.String();
    private static final ValueJoiner<String, String, String> MIX = GeneratedTopologies::mix;
    private static final Aggregator<String, String, String> ADD = (key, value, sum) -> mix(sum, value);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<KStream<String, String>> streams = new ArrayList<>(List.of(builder.stream("s0"), builder.stream("s1")));
    private final List<KTable<String, String>> tables = new ArrayList<>(List.of(builder.table("t0"), builder.table("t1")));
    private final GlobalKTable<String, String> global = builder.globalTable("g");
    /** Whether an earlier step has made a versioned table. */
    private boolean isVersioned;

    private record Operands(KStream<String, String> stream, KStream<String, String> otherStream,
        KTable<String, String> table, KTable<String, String> otherTable, int variant, String name) { }

    public static void main(final String[] args) throws Exception {
        final ObjectMapper json = new ObjectMapper();
        final Properties properties = TopologyRecorder.properties("none");
        for (final JsonNode scenario : json.readTree(System.in)) {
            final List<Topologies.Step> input = new ArrayList<>();
            scenario.get("batches").forEach(batch -> batch.forEach(row -> input.add(new Topologies.Step(
                row.get(0).textValue(), row.get(1).textValue(), row.get(2).textValue(), row.get(3).longValue()))));
            final ObjectNode result = json.createObjectNode();
            properties.put(StreamsConfig.STATE_DIR_CONFIG, args[0] + "/" + System.nanoTime());
            try {
                final Topology topology = new GeneratedTopologies().build(scenario.get("steps"));
                result.put("describe", topology.describe().toString());
                result.set("output", TopologyRecorder.output(new Topologies.Recipe("", unused -> topology, input), properties));
            } catch (final RuntimeException error) {
                result.put("error", error.toString());
            }
            System.out.println(result);
        }
    }

    private Topology build(final JsonNode steps) {
        for (int index = 0; index < steps.size(); index++) {
            final JsonNode step = steps.get(index);
            final int first = step.get(1).intValue();
            final int second = step.get(2).intValue();
            final Operands operands = new Operands(streams.get(first % streams.size()), streams.get(second % streams.size()),
                tables.get(first % tables.size()), tables.get(second % tables.size()), step.get(3).intValue(), "step" + index);
            final KTable<String, String> table = table(step.get(0).textValue(), operands);
            final KStream<String, String> stream = table == null ? stream(step.get(0).textValue(), operands) : table.toStream();
            if (table == null) streams.add(stream);
            else tables.add(table);
            isVersioned |= step.get(0).textValue().startsWith("versioned");
            stream.to("out" + index);
        }
        return builder.build();
    }

    private KStream<String, String> stream(final String operator, final Operands o) {
        final Duration grace = ofMillis(o.variant % 2 * 15);
        final JoinWindows near = JoinWindows.ofTimeDifferenceAndGrace(ofMillis(4), grace);
        final TimeWindows tumbling = TimeWindows.ofSizeAndGrace(ofMillis(10), ofMillis(15));
        final EmitStrategy strategy = o.variant % 3 == 1 ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        return switch (operator) {
            case "filter" -> o.stream.filter((k, v) -> isKept(v));
            case "mapValues" -> o.stream.mapValues((k, v) -> isKept(v) ? mix(k, v) : null);
            case "overlap" -> o.stream.mapValues((k, v) -> mix(k, v));
            case "selectKey" -> o.stream.selectKey((k, v) -> keyOf(v));
            case "flatMapValues" -> o.stream.flatMapValues(v -> Arrays.asList(v, mix(v, "1")));
            case "branch" -> o.stream.split().branch((k, v) -> isKept(v)).noDefaultBranch().values().iterator().next();
            case "merge" -> o.stream.merge(o.otherStream.peek((k, v) -> { }));
            case "repartition" -> o.stream.repartition();
            case "toStream" -> o.table.toStream();
            case "streamJoin" -> switch (o.variant % 3) {
                case 0 -> o.stream.join(o.otherStream, MIX, near);
                case 1 -> o.stream.leftJoin(o.otherStream, MIX, near);
                default -> o.stream.outerJoin(o.otherStream, MIX, near);
            };
            case "lookUp" -> o.variant % 2 == 0 ? o.stream.join(o.otherTable, MIX) : o.stream.leftJoin(o.otherTable, MIX);
            case "globalLookUp" -> o.variant % 2 == 0
                ? o.stream.join(global, (k, v) -> keyOf(v), MIX) : o.stream.leftJoin(global, (k, v) -> keyOf(v), MIX);
            case "hopping" -> results(groups(o.stream)
                .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), grace).advanceBy(ofMillis(o.variant < 6 ? 10 : 5)))
                .emitStrategy(strategy).aggregate(() -> "0", ADD), o.variant);
            case "sliding" -> results(groups(o.stream).windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(6), grace))
                .emitStrategy(strategy).aggregate(() -> "0", ADD), o.variant);
            case "sessions" -> results(groups(o.stream).windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(8), grace))
                .emitStrategy(strategy).aggregate(() -> "0", ADD, ADD::apply), o.variant);
            case "windowedJoin" -> results(join(groups(o.stream).windowedBy(tumbling).aggregate(() -> "0", ADD),
                groups(o.otherStream).windowedBy(tumbling).aggregate(() -> "0", ADD), o.variant), 0);
            case "objectKeys" -> o.table.groupBy((k, v) -> KeyValue.pair("[\"" + keyOf(v) + "\"]", v), Grouped.with(TEXT, TEXT))
                .aggregate(() -> "0", sum(1), sum(-1)).toStream((k, v) -> k);
            case "map" -> o.stream.map((k, v) -> KeyValue.pair(keyOf(v), mix(k, v)));
            case "flatMap" -> o.stream.filterNot((k, v) -> v == null).flatMap((k, v) -> List.of(KeyValue.pair(k, v), KeyValue.pair(keyOf(v), k)));
            case "processValues" -> o.stream.processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
                @Override
                public void process(final FixedKeyRecord<String, String> record) {
                    context().forward(record.withValue(mix(String.valueOf(record.timestamp()), record.value())));
                }
            });
            case "windowedCogroup" -> results(switch (o.variant % 3) {
                case 0 -> cogroups(o).windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(10), grace)).aggregate(() -> "0");
                case 1 -> cogroups(o).windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(6), grace)).aggregate(() -> "0");
                default -> cogroups(o).windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(8), grace)).aggregate(() -> "0", ADD::apply);
            }, 0);
            case "graceLookUp" -> {
                final KStream<String, String> keyed = o.stream.filter((k, v) -> k != null);
                final KTable<String, String> table = o.otherTable.mapValues(v -> v, versioned(o));
                final Joined<String, String, String> joined = Joined.<String, String, String>as(o.name).withGracePeriod(ofMillis(o.variant));
                yield o.variant % 2 == 0 ? keyed.join(table, MIX, joined) : keyed.leftJoin(table, MIX, joined);
            }
            case "process" -> {
                builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(o.name), TEXT, TEXT).withCachingEnabled());
                yield o.stream.process(() -> new Chain(o.name, o.variant != 12), o.name);
            }
            default -> throw new IllegalArgumentException(operator);
        };
    }

    /** Returns null for an operator that makes a stream. */
    private KTable<String, String> table(final String operator, final Operands o) {
        return switch (operator) {
            case "toTable" -> o.stream.toTable();
            case "count" -> groups(o.stream).count().mapValues(count -> count.toString());
            case "reduce" -> groups(o.stream).reduce(MIX::apply);
            case "tableFilter" -> o.table.filter((k, v) -> isKept(v));
            case "tableMap" -> o.table.mapValues((k, v) -> mix(k, v), Materialized.as(o.name));
            case "tableJoin" -> join(o.table, o.otherTable, o.variant);
            case "foreignKey" -> o.table.join(o.otherTable, GeneratedTopologies::keyOf, MIX);
            case "regroup" -> o.table.groupBy((k, v) -> KeyValue.pair(keyOf(v), v)).aggregate(() -> "0", sum(1), sum(-1));
            case "suppress" -> (isVersioned ? o.table.toStream().toTable() : o.table)
                .suppress(Suppressed.untilTimeLimit(ofMillis(10), BufferConfig.maxRecords(2)));
            case "foreignKeyLeft" -> o.table.leftJoin(o.otherTable, GeneratedTopologies::keyOf, MIX);
            case "cogroup" -> cogroups(o).aggregate(() -> "0");
            case "versioned" -> o.table.toStream().toTable(versioned(o));
            case "versionedReduce" -> groups(o.stream).aggregate(() -> "0", ADD, versioned(o));
            case "transformValues" -> o.variant % 2 == 0
                ? o.table.transformValues(Mixer::new) : o.table.transformValues(Mixer::new, Materialized.as(o.name));
            default -> null;
        };
    }

    private static final class Chain extends ContextualProcessor<String, String, String, String> {
        private final String name;
        private final boolean isPunctuating;

        Chain(final String name, final boolean isPunctuating) {
            this.isPunctuating = isPunctuating;
            this.name = name;
        }

        @Override
        public void init(final ProcessorContext<String, String> context) {
            super.init(context);
            if (isPunctuating) context.schedule(ofMillis(20), PunctuationType.STREAM_TIME, time -> context.forward(new Record<>("k0", "tick", time)));
        }

        @Override
        public void process(final Record<String, String> record) {
            final KeyValueStore<String, String> store = context().getStateStore(name);
            final Record<String, String> result = record.withValue(mix(store.get("last"), record.value()));
            store.put("last", result.value());
            result.headers().add(name, null);
            context().forward(result);
        }
    }

    private static final class Mixer implements ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(final org.apache.kafka.streams.processor.ProcessorContext context) { }

        @Override
        public String transform(final String key, final String value) {
            return value == null ? null : mix(key, value);
        }

        @Override
        public void close() { }
    }

    private static CogroupedKStream<String, String> cogroups(final Operands o) {
        return o.stream.groupByKey(Grouped.with(o.name + "a", TEXT, TEXT)).cogroup(ADD)
            .cogroup(o.otherStream.groupByKey(Grouped.with(o.name + "b", TEXT, TEXT)), (key, value, sum) -> mix(value, sum));
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> versioned(final Operands o) {
        return Materialized.as(Stores.persistentVersionedKeyValueStore(o.name, ofMillis(12 + 2 * o.variant)));
    }

    private static <K> KTable<K, String> join(final KTable<K, String> left, final KTable<K, String> right, final int variant) {
        return switch (variant % 3) {
            case 0 -> left.join(right, MIX);
            case 1 -> left.leftJoin(right, MIX);
            default -> left.outerJoin(right, MIX);
        };
    }

    private static KStream<String, String> results(final KTable<Windowed<String>, String> table, final int variant) {
        return (variant % 3 == 2 ? table.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())) : table)
            .toStream().map((k, v) -> KeyValue.pair(k.key(), k.toString() + v));
    }

    private static KGroupedStream<String, String> groups(final KStream<String, String> stream) {
        return stream.groupByKey(Grouped.with(TEXT, TEXT));
    }

    private static Aggregator<String, String, String> sum(final int sign) {
        return (key, value, total) -> String.valueOf(Integer.parseInt(total) + sign * (hash(value) % 100));
    }

    private static int hash(final String value) {
        return String.valueOf(value).hashCode() >>> 1;
    }

    private static String mix(final String a, final String b) {
        return String.valueOf(hash(a + "+" + b) % 99_991);
    }

    private static String keyOf(final String value) {
        return "k" + hash(value) % 3;
    }

    private static boolean isKept(final String value) {
        return hash(value) % 4 != 0;
    }
}
