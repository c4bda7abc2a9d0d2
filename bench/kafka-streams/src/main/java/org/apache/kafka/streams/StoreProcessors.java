package org.apache.kafka.streams;

import static java.time.Duration.ofMillis;

import java.util.StringJoiner;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/** Processors that use global, window and session stores. src/streams/testing/store-processors.ts has them too. */
final class StoreProcessors {
    private static final Serde<String> TEXT = Serdes.String();

    static StoreBuilder<KeyValueStore<String, String>> everywhere() {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("everywhere"), TEXT, TEXT);
    }

    /** Fills a global store. */
    static final class Fill extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(final Record<String, String> record) {
            final KeyValueStore<String, String> store = context().getStateStore("everywhere");
            store.put(record.key(), record.value());
        }
    }

    static final class LookUp extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(final Record<String, String> record) {
            final KeyValueStore<String, String> store = context().getStateStore("everywhere");
            context().forward(record.withValue(record.value() + "=" + store.get(record.key())));
        }
    }

    static StoreBuilder<WindowStore<String, String>> latest() {
        return Stores.windowStoreBuilder(
            Stores.inMemoryWindowStore("latest", ofMillis(20), ofMillis(10), false), TEXT, TEXT);
    }

    /** Forwards a key's values of the last ten milliseconds. */
    static final class Latest extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(final Record<String, String> record) {
            if (record.key() == null) return;
            final WindowStore<String, String> store = context().getStateStore("latest");
            store.put(record.key(), record.value(), record.timestamp());
            final StringJoiner found = new StringJoiner(",");
            try (var all = store.fetch(record.key(), record.timestamp() - 10, record.timestamp())) {
                all.forEachRemaining(entry -> found.add(entry.key + ":" + entry.value));
            }
            context().forward(record.withValue(found.toString()));
        }
    }

    static StoreBuilder<SessionStore<String, String>> visits() {
        return Stores.sessionStoreBuilder(Stores.inMemorySessionStore("visits", ofMillis(50)), TEXT, TEXT);
    }

    /** Stores sessions of five milliseconds, and forwards those near the record. */
    static final class Visits extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(final Record<String, String> record) {
            if (record.key() == null) return;
            final SessionStore<String, String> store = context().getStateStore("visits");
            final long start = record.timestamp();
            store.put(new Windowed<>(record.key(), new SessionWindow(start, start + 5)), record.value());
            final StringJoiner found = new StringJoiner(",");
            try (var all = store.findSessions(record.key(), start - 10, start + 10)) {
                all.forEachRemaining(entry -> found.add(entry.key.window().start() + ":" + entry.value));
            }
            context().forward(record.withValue(found.toString()));
        }
    }

    /** Its name is part of the topology's description, so it must be the same in each run. */
    static final class ByKey implements TopicNameExtractor<String, String> {
        @Override
        public String extract(final String key, final String value, final RecordContext context) {
            return "out-" + key;
        }

        @Override
        public String toString() {
            return "function";
        }
    }

    private StoreProcessors() {
    }
}
