import * as api from '../../package/bin/streams.ts';
import { QueryResult, StateQueryResult } from '../query/query-result.ts';
import { StreamsMetadataState } from '../tasks/streams-metadata.ts';
import { TopologyPlan } from '../tasks/task-plan.ts';
import { TopicWatcher } from '../tasks/topic-watcher.ts';
import { input, processor, TextDriver, text } from './text-driver.ts';

/** Returns objects that have the methods of a Java class, by the class's simple name. */
export function counterparts(): ReadonlyMap<string, readonly object[]> {
  const classes = Object.entries({ ...api, QueryResult, StateQueryResult }).map(
    ([name, value]) => [name, [Object(value), Object(value).prototype ?? {}]] as const,
  );
  const samples = Object.entries({ ...operators(), ...stores(), ...runtime() }).map(
    ([name, sample]) => [name, [sample]] as const,
  );
  return new Map<string, readonly object[]>([...classes, ...samples]);
}

function operators() {
  const builder = new api.StreamsBuilder();
  const KStream = input(builder);
  const KTable = builder.table<string, string>('table');
  const KGroupedStream = KStream.groupByKey();
  const CogroupedKStream = KGroupedStream.cogroup(() => '');
  const windows = api.TimeWindows.ofSizeWithNoGrace(1);
  const sessions = api.SessionWindows.ofInactivityGapWithNoGrace(1);
  return {
    ...{ KStream, KTable, KGroupedStream, CogroupedKStream },
    BranchedKStream: KStream.split(),
    KGroupedTable: KTable.groupBy(api.KeyValue.pair),
    TimeWindowedKStream: KGroupedStream.windowedBy(windows),
    SessionWindowedKStream: KGroupedStream.windowedBy(sessions),
    TimeWindowedCogroupedKStream: CogroupedKStream.windowedBy(windows),
    SessionWindowedCogroupedKStream: CogroupedKStream.windowedBy(sessions),
    TopologyDescription: new api.Topology().describe(),
    InStore: api.StateQueryRequest.inStore('store'),
  };
}

function stores() {
  const { Stores } = api;
  const StoreSupplier = Stores.inMemoryKeyValueStore('store');
  const WindowBytesStoreSupplier = Stores.inMemoryWindowStore('store', 1, 1, false);
  const SessionBytesStoreSupplier = Stores.inMemorySessionStore('store', 1);
  const VersionedBytesStoreSupplier = Stores.persistentVersionedKeyValueStore('store', 1);
  const StoreBuilder = Stores.keyValueStoreBuilder(StoreSupplier, text, text);
  const types = api.QueryableStoreTypes;
  return {
    ...{ StoreSupplier, WindowBytesStoreSupplier, SessionBytesStoreSupplier },
    ...{ VersionedBytesStoreSupplier, StoreBuilder, KeyValueBytesStoreSupplier: StoreSupplier },
    StateStore: StoreBuilder.build(),
    KeyValueStore: StoreBuilder.build(),
    WindowStore: Stores.windowStoreBuilder(WindowBytesStoreSupplier, text, text).build(),
    SessionStore: Stores.sessionStoreBuilder(SessionBytesStoreSupplier, text, text).build(),
    VersionedKeyValueStore: Stores.versionedKeyValueStoreBuilder(
      VersionedBytesStoreSupplier,
      text,
      text,
    ).build(),
    QueryableStoreType: types.keyValueStore(),
    ReadOnlyKeyValueStore: types.keyValueStore().create(() => []),
    ReadOnlyWindowStore: types.windowStore().create(() => []),
    ReadOnlySessionStore: types.sessionStore().create(() => []),
  };
}

function runtime() {
  let samples = {};
  const builder = new api.StreamsBuilder();
  const sample = processor((_record, context) => {
    samples = {
      ProcessingContext: context,
      ProcessorContext: context,
      RecordMetadata: context.recordMetadata(),
      Cancellable: context.schedule(1, 'WALL_CLOCK_TIME', () => {}),
    };
  });
  input(builder).process(sample).groupByKey().count(api.Materialized.as('counts'));
  const topology = builder.build();
  new TextDriver(topology).pipe(['key', 'value']);
  const plan = new TopologyPlan(api.Topology.builderOf(topology), 'app', []);
  const topics = { plan, partitionCounts: new Map([['app-counts-repartition', 1]]) };
  const metadata = new StreamsMetadataState(
    new TopicWatcher(topics, async () => topics),
    '',
    undefined,
  );
  metadata.learn(metadata.describe(new Map(), new Map([['member', []]]), new Map()));
  const mock = new api.MockProcessorContext();
  mock.schedule(1, 'STREAM_TIME', () => {});
  mock.forward(new api.Record('key', 'value', 0));
  return {
    ...samples,
    StreamsMetadata: metadata.all()[0]!,
    KeyQueryMetadata: metadata.forKey('counts', 'key', text.serializer())!,
    CapturedPunctuator: mock.scheduledPunctuators()[0]!,
    CapturedForward: mock.forwarded()[0]!,
  };
}
