import { kafkaConfigs } from './kafka-configs.ts';
import { deprecatedOperators, oldProcessorApi } from './kafka-deprecated.ts';

const serdes = Object.entries({
  String: 'String',
  Integer: 'Integer',
  Long: 'Long',
  Double: 'Double',
  Boolean: 'Boolean',
  Void: 'Void',
  ByteArray: 'Array<byte>',
});

const serdeClasses = serdes.map(
  ([name, type]) => `
${name}Serde : Serde<${type}>
  new() → Serdes.${name}()
  static Class class → Serdes.${name}()
${name}Serializer : Serializer<${type}>
  new() → Serdes.${name}().serializer()
  static Class class → 'org.apache.kafka.common.serialization.${name}Serializer'
${name}Deserializer : Deserializer<${type}>
  new() → Serdes.${name}().deserializer()
  static Class class → 'org.apache.kafka.common.serialization.${name}Deserializer'`,
);

/** Declares a method that returns a table, and ends with an optional Named and an optional Materialized. */
const toTable = (key: string, value: string, method: string): string =>
  ['', 'Named, ']
    .map(
      (named) =>
        `  KTable<${key}, ${value}> ${method.slice(0, -1)}, ${named}[Materialized<K, ${value}, ?>])`,
    )
    .join('\n');

const withSerdes = `  static this as(String)
  static this with(Serde<K>, Serde<V>)
  this withKeySerde(Serde<K>)
  this withValueSerde(Serde<V>)`;

/** The part of Kafka's API that has an exact conversion. */
export const kafka: string = `
Predicate<K, V> : Fn<K, V, boolean>
ValueMapper<V, R> : Fn<V, R>
ValueMapperWithKey<K, V, R> : Fn<K, V, R>
KeyValueMapper<K, V, R> : Fn<K, V, R>
ValueJoiner<V, W, R> : Fn<V, W, R>
ForeachAction<K, V> : Fn<K, V, void>
Initializer<R> : Fn<R>
Aggregator<K, V, R> : Fn<K, V, R, R>
Reducer<V> : Fn<V, V, V>
Merger<K, V> : Fn<K, V, V, V>
Punctuator : Fn<long, void>
TimestampExtractor : Fn<ConsumerRecord<Object, Object>, long, long>

${kafkaConfigs}
${oldProcessorApi}
Class → unknown
  ClassName getName() → $0
LogAndContinueExceptionHandler
  static Class class → LogAndContinueExceptionHandler
WallclockTimestampExtractor
  static Class class → () => Date.now()

KafkaStreams
  new(Topology, Properties)
  void start() → await $0.start()
  void close([Duration]) → await $0.close($*)
  void cleanUp|pause|resume()
  void setUncaughtExceptionHandler(Fn<Throwable, StreamThreadExceptionResponse>)
  deprecated void setUncaughtExceptionHandler(Fn<Thread, Throwable, void>) → $0.$name(Java.oldExceptionHandler($1))
  void setStateListener(Fn<State, State, void>)
  State state()
Enum
  String name() → $0
State : Enum → string
  static this CREATED|REBALANCING|RUNNING|PENDING_SHUTDOWN|NOT_RUNNING|PENDING_ERROR|ERROR → '$name'
StreamThreadExceptionResponse : Enum → string
  static this REPLACE_THREAD|SHUTDOWN_CLIENT|SHUTDOWN_APPLICATION → '$name'
AutoOffsetReset
  static this EARLIEST|LATEST → Topology.AutoOffsetReset.$name

Serdes
${serdes.map(([name, type]) => `  static Serde<${type}> ${name}()`).join('\n')}
  static Serde<T> serdeFrom(Serializer<T>, Deserializer<T>)
WindowedSerdes
  static Serde<Windowed<T>> timeWindowedSerdeFrom(ClassOf<T>, long)
  deprecated static Serde<Windowed<T>> timeWindowedSerdeFrom(ClassOf<T>)
  static Serde<Windowed<T>> sessionWindowedSerdeFrom(ClassOf<T>)
Serde<T>
  Serializer<T> serializer()
  Deserializer<T> deserializer()
  Class getClass() → $0
Serializer<T> : Lambda<String, T, Array<byte>>
  nullable Array<byte> serialize(String, T)
Deserializer<T> : Lambda<String, Array<byte>, T>
  T deserialize(String, Array<byte>)
Bytes → Uint8Array
${serdeClasses.join('')}

StreamsBuilder
  new() → new StreamsBuilder({ reusesTopology: true })
  KStream<K, V> stream(String, [Consumed<K, V>])
  KStream<K, V> stream(Collection<String>, [Consumed<K, V>]) → $0.stream([...$1], $*) as $type
  KTable<K, V> table(String, [Materialized<K, V, ?>])
  KTable<K, V> table(String, Consumed<K, V>, [Materialized<K, V, ?>])
  GlobalKTable<K, V> globalTable(String, [Materialized<K, V, ?>])
  GlobalKTable<K, V> globalTable(String, Consumed<K, V>, [Materialized<K, V, ?>])
  this addStateStore(StoreBuilder<?>)
  this addGlobalStore(StoreBuilder<?>, String, Consumed<K, V>, ProcessorSupplier<K, V, Void, Void>) → $0.addGlobalStore($1, $2, $3, ($4) as never)
  Topology build([Properties])
KStream<K, V>
  this filter|filterNot(Fn<K, V, boolean>, [Named])
  KStream<R, V> selectKey(Fn<K, V, R>, [Named])
  KStream<Q, R> map(Fn<K, V, KeyValue<Q, R>>, [Named])
  KStream<K, R> mapValues(Fn<V, R>, [Named])
  KStream<K, R> mapValues(Fn<K, V, R>, [Named])
  KStream<Q, R> flatMap(Fn<K, V, Iterable<KeyValue<Q, R>>>, [Named])
  KStream<K, R> flatMapValues(Fn<V, Iterable<R>>, [Named])
  KStream<K, R> flatMapValues(Fn<K, V, Iterable<R>>, [Named])
  this peek(Fn<K, V, void>, [Named])
  void foreach(Fn<K, V, void>, [Named])
  void print(Printed<K, V>) → $0:printable.print($1)
  this merge(KStream<K, V>, [Named])
  BranchedKStream<K, V> split([Named])
  this repartition([Repartitioned<K, V>])
  void to(String, [Produced<K, V>])
  void to(Fn<K, V, ?, String>, [Produced<K, V>])
${toTable('K', 'V', 'toTable()')}
  KGroupedStream<R, V> groupBy(Fn<K, V, R>, [Grouped<R, V>])
  KGroupedStream<K, V> groupByKey([Grouped<K, V>])
  KStream<K, R> join|leftJoin|outerJoin(KStream<K, W>, Fn<V, W, R>, JoinWindows, [StreamJoined<K, V, W>])
  KStream<K, R> join|leftJoin(KTable<K, W>, Fn<V, W, R>, [Joined<K, V, W>])
  KStream<K, R> join|leftJoin(GlobalKTable<Q, W>, Fn<K, V, Q>, Fn<V, W, R>, [Named])
${deprecatedOperators}
  KStream<Q, R> process(ProcessorSupplier<K, V, Q, R>, [String...])
  KStream<Q, R> process(ProcessorSupplier<K, V, Q, R>, Named, [String...])
  KStream<K, R> processValues(FixedKeyProcessorSupplier<K, V, R>, [String...])
BranchedKStream<K, V>
  this branch(Fn<K, V, boolean>, [Branched<K, V>])
  Map<String, KStream<K, V>> defaultBranch([Branched<K, V>]) → Java.hashMap($0.$name($*))
  Map<String, KStream<K, V>> noDefaultBranch() → Java.hashMap($0.$name())
KGroupedStream<K, V>
${toTable('K', 'Long', 'count()')}
${toTable('K', 'V', 'reduce(Fn<V, V, V>)')}
${toTable('K', 'R', 'aggregate(Fn<R>, Fn<K, V, R, R>)')}
  TimeWindowedKStream<K, V> windowedBy(TimeWindows)
  TimeWindowedKStream<K, V> windowedBy(SlidingWindows)
  SessionWindowedKStream<K, V> windowedBy(SessionWindows)
EmitStrategy
  static this onWindowClose|onWindowUpdate()
TimeWindowedKStream<K, V>
  this emitStrategy(EmitStrategy)
${toTable('Windowed<K>', 'Long', 'count()')}
${toTable('Windowed<K>', 'V', 'reduce(Fn<V, V, V>)')}
${toTable('Windowed<K>', 'R', 'aggregate(Fn<R>, Fn<K, V, R, R>)')}
SessionWindowedKStream<K, V>
${toTable('Windowed<K>', 'Long', 'count()')}
${toTable('Windowed<K>', 'V', 'reduce(Fn<V, V, V>)')}
${toTable('Windowed<K>', 'R', 'aggregate(Fn<R>, Fn<K, V, R, R>, Fn<K, R, R, R>)')}
KTable<K, V>
${toTable('K', 'V', 'filter|filterNot(Fn<K, V, boolean>)')}
${toTable('K', 'R', 'mapValues(Fn<V, R>)')}
${toTable('K', 'R', 'mapValues(Fn<K, V, R>)')}
${toTable('K', 'R', 'join|leftJoin|outerJoin(KTable<K, W>, Fn<V, W, R>)')}
${toTable('K', 'R', 'join|leftJoin(KTable<Q, W>, Fn<V, Q>, Fn<V, W, R>)')}
  KStream<K, V> toStream([Named])
  KStream<R, V> toStream(Fn<K, V, R>, [Named])
  KGroupedTable<Q, R> groupBy(Fn<K, V, KeyValue<Q, R>>, [Grouped<Q, R>])
  this suppress(Suppressed<K>)
KGroupedTable<K, V>
${toTable('K', 'Long', 'count()')}
${toTable('K', 'V', 'reduce(Fn<V, V, V>, Fn<V, V, V>)')}
${toTable('K', 'R', 'aggregate(Fn<R>, Fn<K, V, R, R>, Fn<K, V, R, R>)')}
GlobalKTable<K, V>
KeyValue<K, V>
  new(K, V)
  static this pair(K, V)
  K key
  V value

Named
  static this as(String)
Consumed<K, V>
${withSerdes}
  this withName(String)
  static this with(Fn<ConsumerRecord<Object, Object>, long, long>)
  static this with(AutoOffsetReset)
  this withOffsetResetPolicy(AutoOffsetReset)
  this withTimestampExtractor(Fn<ConsumerRecord<Object, Object>, long, long>)
ConsumerRecord<K, V> → ConsumerRecord
  K key() → $0.key
  V value() → $0.value
  long timestamp|offset() → $0.$name
Produced<K, V>
${withSerdes}
  static this keySerde(Serde<K>)
  static this valueSerde(Serde<V>)
  this withName(String)
Grouped<K, V>
${withSerdes}
  static this with(String, Serde<K>, Serde<V>)
  static this keySerde(Serde<K>)
  static this valueSerde(Serde<V>)
Repartitioned<K, V>
${withSerdes}
  static this numberOfPartitions(int)
  this withNumberOfPartitions(int)
Materialized<K, V, S> → Materialized<$1, $2>
${withSerdes}
  static this as(StoreSupplier)
  this withCachingEnabled|withCachingDisabled|withLoggingDisabled()
  this withRetention(Duration)
Joined<K, V, W>
  static this with(Serde<K>, Serde<V>, Serde<W>)
StreamJoined<K, V, W>
  static this with(Serde<K>, Serde<V>, Serde<W>)
  static this as(String)
  this withName|withStoreName(String)
Branched<K, V>
  static this as(String)
  static this withConsumer(Fn<KStream<K, V>, void>, [String])
  static this withFunction(Fn<KStream<K, V>, KStream<K, V>>, [String])
Printed<K, V>
  static this toSysOut()
  this withLabel|withName(String)
  this withKeyValueMapper(Fn<K, V, String>)
Suppressed<K>
  static this untilWindowCloses(BufferConfig)
  static this untilTimeLimit(Duration, BufferConfig)
BufferConfig
  static this unbounded()
  static this maxRecords|maxBytes(long)
  this shutDownWhenFull|emitEarlyWhenFull()

TimeWindows
  static this ofSizeWithNoGrace(Duration)
  static this ofSizeAndGrace(Duration, Duration)
  deprecated static this of(Duration)
  deprecated this grace(Duration)
  this advanceBy(Duration)
SlidingWindows
  static this ofTimeDifferenceWithNoGrace(Duration)
  static this ofTimeDifferenceAndGrace(Duration, Duration)
  deprecated static this withTimeDifferenceAndGrace(Duration, Duration) → $0.ofTimeDifferenceAndGrace($*)
SessionWindows
  deprecated static this with(Duration)
  deprecated this grace(Duration)
  static this ofInactivityGapWithNoGrace(Duration)
  static this ofInactivityGapAndGrace(Duration, Duration)
JoinWindows
  static this ofTimeDifferenceWithNoGrace(Duration)
  static this ofTimeDifferenceAndGrace(Duration, Duration)
  deprecated static this of(Duration)
  deprecated this grace(Duration)
  this before|after(Duration)
Windowed<K>
  K key()
  Window window()
Window
  long start|end()
  Instant startTime|endTime()

Topology
  new()
  this addSource(String, String...)
  this addSource(String, Deserializer<?>, Deserializer<?>, String...)
  deprecated this addProcessor(String, OldProcessorSupplier<?, ?>, String...) → $0.addProcessor($1, Java.oldProcessors($2), $*)
  this addProcessor(String, ProcessorSupplier<?, ?, ?, ?>, String...)
  this addStateStore(StoreBuilder<?>, [String...])
  this addGlobalStore(StoreBuilder<?>, String, Deserializer<K>, Deserializer<V>, String, String, ProcessorSupplier<K, V, Void, Void>) → $0.addGlobalStore($1, $2, $3, $4, $5, $6, ($7) as never)
  this connectProcessorAndStateStores(String, String...)
  this addSink(String, String, String...)
  this addSink(String, String, Serializer<?>, Serializer<?>, String...)
  TopologyDescription describe()
TopologyDescription
Processor<K, V, Q, R>
  void init(ProcessorContext<Q, R>)
  void process(Record<K, V>)
ContextualProcessor<K, V, Q, R> : Processor<K, V, Q, R> → Processor<$1, $2, $3, $4>
FixedKeyProcessor<K, V, R>
  void init(FixedKeyProcessorContext<K, R>)
  void process(FixedKeyRecord<K, V>)
ProcessorSupplier<K, V, Q, R> : Lambda<Processor<K, V, Q, R>>
FixedKeyProcessorSupplier<K, V, R> : Lambda<FixedKeyProcessor<K, V, R>>
RecordMetadata → any
  String topic()
  int partition()
  long offset()
ProcessingContext
  Optional<RecordMetadata> recordMetadata() → new Java.Optional($0.recordMetadata())
  S getStateStore(String)
  Cancellable schedule(Duration, PunctuationType, Fn<long, void>)
  void commit()
  String applicationId()
  long currentSystemTimeMs|currentStreamTimeMs()
ProcessorContext<K, V> : ProcessingContext
  void forward(Record<K, V>, [String])
FixedKeyProcessorContext<K, V> : ProcessingContext
  void forward(FixedKeyRecord<K, V>, [String])
PunctuationType : Enum
  static this STREAM_TIME|WALL_CLOCK_TIME
Cancellable
  void cancel()
Record<K, V>
  new(K, V, long, [Headers])
  K key()
  V value()
  long timestamp()
  Headers headers()
  Record<R, V> withKey(R)
  Record<K, R> withValue(R)
  this withTimestamp(long)
FixedKeyRecord<K, V>
  K key()
  V value()
  long timestamp()
  FixedKeyRecord<K, R> withValue(R)
Headers
  this add(String, Array<byte>)

Stores
  static KeyValueBytesStoreSupplier inMemoryKeyValueStore|persistentKeyValueStore(String)
  static WindowBytesStoreSupplier inMemoryWindowStore|persistentWindowStore(String, Duration, Duration, boolean)
  static StoreBuilder<KeyValueStore<K, V>> keyValueStoreBuilder(KeyValueBytesStoreSupplier, Serde<K>, Serde<V>)
  static StoreBuilder<WindowStore<K, V>> windowStoreBuilder(WindowBytesStoreSupplier, Serde<K>, Serde<V>)
KeyValueBytesStoreSupplier : StoreSupplier
WindowBytesStoreSupplier : StoreSupplier
StoreBuilder<S> → StoreBuilder<StateStore>
  this withCachingEnabled|withCachingDisabled|withLoggingDisabled()
KeyValueStore<K, V>
  V get|delete(K)
  void put(K, V)
  V putIfAbsent(K, V)
  long approximateNumEntries()
  KeyValueIterator<K, V> all|reverseAll() → new Java.StoreIterator($0.$name())
  KeyValueIterator<K, V> range|reverseRange(K, K) → new Java.StoreIterator($0.$name($*))
WindowStore<K, V>
  void put(K, V, long)
  V fetch(K, long)
SessionStore<K, V>
KeyValueIterator<K, V> → Java.StoreIterator<KeyValue<$1, $2>>
  boolean hasNext()
  KeyValue<K, V> next()
  void forEachRemaining(Fn<KeyValue<K, V>, void>)
  void close()
`;

const words = (text: string): readonly string[] => text.split(/\s+/);

/** What a converted program may import from `brokerlab/streams`. */
export const exported = {
  values:
    words(`Branched BufferConfig Consumed Duration EmitStrategy Grouped IllegalArgumentException
    IllegalStateException Java JoinWindows Joined KafkaStreams KeyValue LogAndContinueExceptionHandler
    Materialized Named Printed Produced PunctuationType Record Repartitioned Serdes SessionWindows
    SlidingWindows Stores StreamJoined StreamsBuilder StreamsConfig Suppressed TimeWindows Topology
    SerializationException UnsupportedOperationException WindowedSerdes`),
  types: words(`BranchedKStream Cancellable ConsumerRecord Deserializer FixedKeyProcessor
    FixedKeyProcessorContext FixedKeyProcessorSupplier FixedKeyRecord GlobalKTable Headers
    KGroupedStream KGroupedTable KStream KTable KeyValueBytesStoreSupplier KeyValueStore Processor
    ProcessorContext ProcessorSupplier Serde Serializer SessionStore SessionWindowedKStream StateStore
    StoreBuilder TimeWindowedKStream TopologyDescription Window WindowBytesStoreSupplier WindowStore
    Windowed`),
};
