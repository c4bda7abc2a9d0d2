// The parts of Java's public API that `brokerlab/streams` does not have, each with its reason.
// Deprecated parts are left out without a line here.

/** Patterns for class names below `org.apache.kafka.streams`. */
export const omittedClasses: readonly (readonly [names: RegExp, reason: string])[] = [
  [
    /\.(Predicate|KeyValueMapper|ValueMapper(WithKey)?|ValueJoiner(WithKey)?|ForeachAction|Reducer|Initializer|Aggregator|Merger|Punctuator|StreamPartitioner|TimestampExtractor|TopicNameExtractor|StreamsUncaughtExceptionHandler)$|\$StateListener$/,
    'A plain function takes its place.',
  ],
  [
    /\.((FixedKey)?Processor(Supplier)?|ConnectedStoreProvider|ValueTransformerWithKey(Supplier)?|StateRestoreListener|StandbyUpdateListener|(Deserialization|Production)ExceptionHandler|Query|RecordContext|FixedKeyProcessorContext)$|^LagInfo$/,
    'A TypeScript interface of this shape exists. It has no value at run time to compare.',
  ],
  [
    /\$(State|SuspendReason|StoreType|StrategyType|AutoOffsetReset|\w+Response)$/,
    'Strings or constants take the place of the enum.',
  ],
  [
    /\.(KeyValue|WindowStore|VersionedRecord)Iterator$/,
    'Stores return JavaScript iterators, which need not be closed.',
  ],
  [
    /\.Timestamped(KeyValue|Window)Store$|\$(Strict|Eager)BufferConfig$|\.Windows$|QueryableStoreTypes\$/,
    'It only names a type. Ours is written with type parameters or a union.',
  ],
  [
    /\.(Contextual(FixedKey)?Processor|ForeachProcessor)$/,
    'Any object with a `process` method is a processor, so no base class is needed.',
  ],
  [
    /\.(FailOn|LogAndSkipOn|UsePartitionTimeOn)InvalidTimestamp$|\.WallclockTimestampExtractor$/,
    'The first is the default. The others are functions of one line, such as `() => Date.now()`.',
  ],
  [
    /^processor\.(ProcessorContext|MockProcessorContext.*|To)$|\.(Value)?Transformer(Supplier)?$/,
    'It belongs to the Processor API before Kafka 2.7, which only deprecated operators use.',
  ],
  [/\.(Time|Session)Windowed(Des|S)erializer$|WindowedSerdes\$/, '`WindowedSerdes` creates it.'],
  [/^TopologyDescription\$/, '`describe()` returns the nodes as plain data.'],
  [
    /\.(Dsl\w+|BuiltInDslStoreSuppliers.*|StateSerdes|(Timestamped|Versioned)BytesStore|StateStoreContext|(Batching)?StateRestoreCallback|CommitCallback|QueryConfig)$/,
    'It serves custom storage engines. Stores are in memory or in SQLite.',
  ],
  [/\.RocksDBConfigSetter$/, 'There is no RocksDB.'],
  [/^processor\.assignment\./, 'The task assignor cannot be replaced.'],
  [
    /^(KafkaClientSupplier|ClientInstanceIds)$/,
    "The clients are the engine's own, and send no telemetry.",
  ],
  [/^(Thread|Task)Metadata$/, '`metrics()` names the threads and their tasks.'],
  [/^StreamsMetrics$/, "Custom sensors are missing. Use the program's own metrics library."],
  [/\$CloseOptions$/, '`close(timeoutMs)` always leaves the group.'],
  [/\.UnlimitedWindows$/, 'An aggregation without windows behind a filter by time does the same.'],
  [
    /^TopologyConfig|\$InternalConfig$|\.InternalFixedKeyRecordFactory$/,
    "It is public only for Java's own packages.",
  ],
  [
    /^errors\.(InvalidStateStorePartition|StateStore\w+|Streams(NotStarted|Rebalancing|Stopped))Exception$/,
    'InvalidStateStoreException or IllegalStateException is thrown, with the cause in its message.',
  ],
  [
    /^errors\.(Task\w+|ProcessorState|BrokerNotFound|Lock|UnknownTopology)Exception$/,
    'The engine handles the case itself, or throws StreamsException or IllegalArgumentException.',
  ],
];

const of = (className: string, methods: string) =>
  methods.split(' ').map((method) => `${className}.${method}`);

export const omittedMethods: readonly (readonly [methods: readonly string[], reason: string])[] = [
  [
    of('KafkaStreams', 'addStreamThread removeStreamThread'),
    'All threads share one event loop, so their number does not change the speed.',
  ],
  [of('KafkaStreams', 'metadataForLocalThreads'), '`metrics()` names the threads and their tasks.'],
  [of('KafkaStreams', 'clientInstanceIds'), 'The clients send no telemetry.'],
  [
    ['ProcessingContext.metrics', 'MockProcessorContext.metrics'],
    "Custom sensors are missing. Use the program's own metrics library.",
  ],
  [
    ['ProcessingContext.stateDir', 'MockProcessorContext.stateDir'],
    'A task has no folder of its own.',
  ],
  [['Printed.toFile'], 'The engine has no file system. Use `foreach`.'],
  [['Stores.lruMap'], 'It is missing. A `Map` in the processor can serve as a cache.'],
  [
    [
      ...of('KeyQuery', 'skipCache isSkipCache'),
      ...of('TimestampedKeyQuery', 'skipCache isSkipCache'),
    ],
    'A cached update is in the store at once, so there is no older value to read.',
  ],
  [
    [
      ...of('StateQueryRequest', 'enableExecutionInfo executionInfoEnabled'),
      ...of('QueryResult', 'addExecutionInfo getExecutionInfo'),
    ],
    "It times the layers of Java's stores. Ours have none.",
  ],
  [
    [
      ...of('QueryResult', 'forResult forFailure forUnknownQueryType notUpToBound setPosition'),
      ...of('StateQueryResult', 'addResult setGlobalResult'),
      ...of('StateStore', 'query getPosition'),
    ],
    'A query runs itself on a store (`Query.runOn`), and the engine builds the result.',
  ],
  [
    [
      ...of('StoreSupplier', 'get metricsScope'),
      'WindowBytesStoreSupplier.segmentIntervalMs',
      'SessionBytesStoreSupplier.segmentIntervalMs',
    ],
    'It serves custom storage engines. Stores are in memory or in SQLite.',
  ],
  [
    [...of('StoreQueryParameters', 'storeName partition'), 'SlidingWindows.timeDifferenceMs'],
    'It is a field, as in earlier releases.',
  ],
  [['CapturedPunctuator.getInterval'], 'Durations are numbers, so it is `getIntervalMs`.'],
  [['EmitStrategy.type'], 'The field `isFinal` says the same.'],
  [['TopologyDescription.globalStores'], '`subtopologies()` includes them, with `isGlobal`.'],
  [['MockProcessorContext.addStateStore'], 'A store registers itself in its `init`.'],
  [
    [
      'DefaultProductionExceptionHandler.configure',
      'LogAndContinueExceptionHandler.configure',
      'LogAndFailExceptionHandler.configure',
    ],
    'A handler with settings is passed as an object.',
  ],
  [of('StreamsException', 'taskId setTaskId'), 'The message names the task.'],
  [['JoinWindows.windowsFor'], 'In Java it always throws.'],
  [
    ['Window.overlap'],
    'One class serves all kinds of windows, and they differ in whether the end counts.',
  ],
  [
    [
      ...of(
        'StreamsConfig',
        'configDef main verifyTopologyOptimizationConfigs getKafkaClientSupplier getClientTags',
      ),
      ...of(
        'StreamsConfig',
        'getAdminConfigs getProducerConfigs getMainConsumerConfigs getRestoreConsumerConfigs getGlobalConsumerConfigs',
      ),
      ...of(
        'StreamsConfig',
        'defaultTimestampExtractor defaultDeserializationExceptionHandler defaultProductionExceptionHandler',
      ),
      ...[
        'TaskId.topologyName',
        'MockProcessorContext.recordCollector',
        'ValueAndTimestamp.makeAllowNullable',
      ],
    ],
    "It is public only for Java's own packages.",
  ],
];
