import { TopologyException } from '../records/exceptions.ts';
import type { StateStore, StoreBuilder } from '../state/state-store.ts';
import type { ProcessorSupplier } from '../topology/processor.ts';
import { Topology } from '../topology/topology.ts';
import type { KStream, KTable } from './api.ts';
import type { GlobalKTable } from './global-table.ts';
import { GraphBuilder, type KStreamParts, type KTableParts } from './graph-builder.ts';
import { GraphNode } from './graph-node.ts';
import { KStreamImpl } from './k-stream.ts';
import { KTableImpl } from './k-table.ts';
import { readOptimizations } from './optimizer.ts';
import { Consumed, type ConsumedSettings, type Materialized } from './settings.ts';
import { StreamSourceNode, sourceDefinition } from './source-node.ts';
import { addGlobalStore, addGlobalTable, addTable } from './table-source.ts';

/**
 * The entry point of every DSL program (org.apache.kafka.streams.StreamsBuilder).
 *
 * @example
 * import { Consumed, Produced, Serdes, StreamsBuilder } from 'brokerlab/streams';
 *
 * const builder = new StreamsBuilder();
 * builder
 *   .stream('clicks', Consumed.with(Serdes.String(), Serdes.String()))
 *   .groupByKey()
 *   .count()
 *   .toStream()
 *   .to('clicks-per-user', Produced.with(Serdes.String(), Serdes.Long()));
 */
export class StreamsBuilder {
  readonly #builder = new GraphBuilder((builder) => ({
    stream: <K, V>(parts: KStreamParts): KStream<K, V> => new KStreamImpl<K, V>(builder, parts),
    table: <K, V>(parts: KTableParts): KTable<K, V> =>
      new KTableImpl<K, V>(builder, parts) as KTable<K, V>,
  }));
  readonly #topology: Topology | undefined;

  constructor();
  /**
   * With `reusesTopology`, each `build()` extends and returns the same topology, as in Java. What
   * the program has added to it then stays. Otherwise each returns a new one.
   */
  constructor(options: { readonly reusesTopology?: boolean });
  constructor(options?: { readonly reusesTopology?: boolean }) {
    this.#topology = options?.reusesTopology ? new Topology() : undefined;
  }

  /** Reads one topic, several topics, or all topics whose name matches a pattern. */
  stream<K = unknown, V = unknown>(
    topics: string | readonly string[] | RegExp,
    consumed?: Consumed<K, V>,
  ): KStream<K, V> {
    const names = typeof topics === 'string' ? [topics] : topics;
    if (!(names instanceof RegExp) && names.length === 0) {
      throw new TopologyException('You must provide at least one topic');
    }
    const settings: ConsumedSettings<K, V> = consumed?.settings ?? {};
    const name = this.#builder.names.nameOr(settings.name, 'KSTREAM-SOURCE-');
    const node = this.#builder.add(new StreamSourceNode(sourceDefinition(name, names, settings)));
    return this.#builder.make.stream({
      name,
      keySerde: settings.keySerde,
      valueSerde: settings.valueSerde,
      sources: new Set([name]),
      node,
      needsRepartition: false,
    });
  }

  /** Reads a topic as a table with the last value of each key. */
  table<K = unknown, V = unknown>(
    topic: string,
    first?: Consumed<K, V> | Materialized<K, V>,
    second?: Materialized<K, V>,
  ): KTable<K, V> {
    const consumed = first instanceof Consumed ? first : undefined;
    const materialized = first instanceof Consumed ? second : (first ?? second);
    return addTable(this.#builder, topic, { consumed, materialized });
  }

  /** Reads a topic as a table of which every instance has a full copy. */
  globalTable<K = unknown, V = unknown>(
    topic: string,
    first?: Consumed<K, V> | Materialized<K, V>,
    second?: Materialized<K, V>,
  ): GlobalKTable<K, V> {
    const consumed = first instanceof Consumed ? first : undefined;
    const materialized = first instanceof Consumed ? second : (first ?? second);
    return addGlobalTable(this.#builder, topic, { consumed, materialized });
  }

  /** Adds a store that custom processors (`process`) can use. */
  addStateStore<S extends StateStore>(store: StoreBuilder<S>): this {
    const write = (topology: { addStateStore: (builder: StoreBuilder<S>, names: []) => void }) =>
      topology.addStateStore(store, []);
    this.#builder.add(new GraphNode(store.name(), write));
    return this;
  }

  /**
   * Adds a store of which every instance has a full copy: `supplier`'s processor writes all records
   * of `topic` into it. All custom processors may read it.
   */
  addGlobalStore<K, V>(
    store: StoreBuilder<StateStore>,
    topic: string,
    consumed: Consumed<K, V>,
    supplier: ProcessorSupplier<K, V, void, void>,
  ): this {
    addGlobalStore(this.#builder, topic, { store, consumed, supplier });
    return this;
  }

  /**
   * Builds the topology. Only `topology.optimization` is read from `properties`. Throws
   * ConfigError, or TopologyException for operators that do not fit together.
   */
  build(properties: { readonly [name: string]: unknown } = {}): Topology {
    const optimizations = readOptimizations(properties['topology.optimization']);
    const topology = this.#topology ?? new Topology();
    this.#builder.build(Topology.builderOf(topology), optimizations);
    return topology;
  }
}
