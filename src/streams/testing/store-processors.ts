import { Consumed } from '../dsl/settings.ts';
import type { StreamsBuilder } from '../dsl/streams-builder.ts';
import type { Record } from '../records/record.ts';
import { Serdes } from '../records/serdes.ts';
import { Window, Windowed } from '../records/windowed.ts';
import type { KeyValueStore } from '../state/key-value-store.ts';
import { Stores } from '../state/stores.ts';
import type { SessionStore, WindowStore } from '../state/window-store.ts';
import type { Processor, ProcessorContext } from '../topology/processor.ts';
import { Topology } from '../topology/topology.ts';

// The topologies with the processors of `bench/kafka-streams/…/StoreProcessors.java`.
const text = Serdes.String();
const deserializer = text.deserializer();

type TextRecord = Record<string, string>;

/** Calls `work` with the store and each record. */
function withStore<S, Out = string>(
  name: string,
  work: (store: S, record: TextRecord, context: ProcessorContext<Out, Out>) => void,
): () => Processor<string, string, Out, Out> {
  return () => {
    let context: ProcessorContext<Out, Out>;
    return {
      init: (given) => {
        context = given;
      },
      process: (record) => work(context.getStateStore<S>(name), record, context),
    };
  };
}

const everywhere = () =>
  Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore('everywhere'), text, text);
const fill = withStore<KeyValueStore<string, string>, void>('everywhere', (store, record) =>
  store.put(record.key(), record.value()),
);
const lookUp = withStore<KeyValueStore<string, string>>('everywhere', (store, record, context) =>
  context.forward(record.withValue(`${record.value()}=${store.get(record.key())}`)),
);

const latestStore = () =>
  Stores.windowStoreBuilder(Stores.inMemoryWindowStore('latest', 20, 10, false), text, text);
const latest = withStore<WindowStore<string, string>>('latest', (store, record, context) => {
  const [key, timestamp] = [record.key(), record.timestamp()];
  if (key === null) return;
  store.put(key, record.value(), timestamp);
  const found = [...store.fetch(key, timestamp - 10, timestamp)];
  context.forward(record.withValue(found.map((each) => `${each.key}:${each.value}`).join(',')));
});

const visitStore = () =>
  Stores.sessionStoreBuilder(Stores.inMemorySessionStore('visits', 50), text, text);
const visits = withStore<SessionStore<string, string>>('visits', (store, record, context) => {
  const [key, start] = [record.key(), record.timestamp()];
  if (key === null) return;
  store.put(new Windowed(key, new Window(start, start + 5)), record.value());
  const found = [...store.findSessions(key, start - 10, start + 10)];
  const shown = found.map((each) => `${each.key.window().start()}:${each.value}`);
  context.forward(record.withValue(shown.join(',')));
});

export const storeTopologies: { readonly [name: string]: () => Topology } = {
  'global-store': () =>
    new Topology()
      .addGlobalStore(
        everywhere().withLoggingDisabled(),
        'Table',
        deserializer,
        deserializer,
        'table',
        'Fill',
        fill,
      )
      .addSource('Source', 'in')
      .addProcessor('LookUp', lookUp, 'Source')
      .addSink('Sink', 'out', 'LookUp'),
  'processor-window-store': () =>
    new Topology()
      .addSource('Source', 'in')
      .addProcessor('Latest', latest, 'Source')
      .addStateStore(latestStore(), 'Latest')
      .addSink('Sink', 'out', 'Latest'),
  'processor-session-store': () =>
    new Topology()
      .addSource('Source', 'in')
      .addProcessor('Visits', visits, 'Source')
      .addStateStore(visitStore(), 'Visits')
      .addSink('Sink', 'out', 'Visits'),
};

export const globalStorePrograms: { readonly [name: string]: (builder: StreamsBuilder) => void } = {
  'dsl-global-store': (b) => {
    b.addGlobalStore(everywhere(), 'table', Consumed.with(text, text), fill);
    b.stream<string, string>('in').process(lookUp).to('out');
  },
  'dsl-global-store-named': (b) => {
    b.addGlobalStore(everywhere(), 'table', Consumed.with(text, text).withName('fill'), fill);
    b.stream<string, string>('in').process(lookUp).to('out');
  },
};
