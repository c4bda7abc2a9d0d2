import { TopologyException } from '../records/exceptions.ts';
import type { Serde } from '../records/serde.ts';
import type { TopologyBuilder } from '../topology/topology-builder.ts';
import type { KStream, KTable } from './api.ts';
import { GraphNode } from './graph-node.ts';
import { NameProvider } from './name-provider.ts';
import { type Optimization, optimize } from './optimizer.ts';
import { RepartitionNode } from './repartition-node.ts';
import { StreamSourceNode } from './source-node.ts';
import type { TableView } from './table-view.ts';

/** The parts of a stream or table before the topology is built. */
export interface StreamParts {
  readonly name: string;
  readonly keySerde: Serde<unknown> | undefined;
  readonly valueSerde: Serde<unknown> | undefined;
  /**
   * The sources that feed the stream. In a join, their topics need the same number of partitions.
   */
  readonly sources: ReadonlySet<string>;
  readonly node: GraphNode;
}

export interface KStreamParts extends StreamParts {
  /** True if the key has changed since the last topic. */
  readonly needsRepartition: boolean;
}

export interface KTableParts extends StreamParts {
  readonly queryableName: string | undefined;
  readonly view: TableView;
}

/**
 * Creates streams and tables. Their classes depend on each other, so neither can import the other.
 */
export interface StreamFactory {
  stream<K, V>(parts: KStreamParts): KStream<K, V>;
  table<K, V>(parts: KTableParts): KTable<K, V>;
}

/**
 * Collects the operators of a program and builds a topology from them (Java's
 * InternalStreamsBuilder).
 */
export class GraphBuilder {
  readonly names = new NameProvider();
  readonly make: StreamFactory;
  readonly #root = new GraphNode('root', () => {});
  readonly #copartitionGroups: Set<string>[] = [];
  readonly #nodes = new Set<GraphNode>();
  readonly #written = new WeakMap<TopologyBuilder, Set<GraphNode>>();
  #nextPriority = 0;

  constructor(makeFactory: (builder: GraphBuilder) => StreamFactory) {
    this.make = makeFactory(this);
  }

  /** Adds a node after its parents. A node without parents is a source or a store. */
  add<T extends GraphNode>(node: T, ...parents: readonly GraphNode[]): T {
    for (const parent of parents.length === 0 ? [this.#root] : parents) {
      parent.addChild(node);
      node.buildPriority = this.#nextPriority++;
    }
    this.#nodes.add(node);
    return node;
  }

  copartition(sources: Iterable<string>): void {
    this.#copartitionGroups.push(new Set(sources));
  }

  /** Writes the nodes that `topology` lacks into it. Throws TopologyException. */
  build(topology: TopologyBuilder, optimizations: ReadonlySet<Optimization>): void {
    const written = this.#written.get(topology) ?? new Set([this.#root]);
    this.#written.set(topology, written);
    this.#mergeSources();
    const { names } = this;
    const nodes = [...this.#nodes];
    optimize({ nodes, names, copartitionGroups: this.#copartitionGroups }, optimizations);
    this.#findNullKeyFilters();
    topology.copartitionGroups = this.#copartitionGroups;
    for (const node of this.#inOrder(written)) node.write(topology);
  }

  /** Merges sources that read the same topics. */
  #mergeSources(): void {
    const sources: StreamSourceNode[] = [];
    for (const node of [...this.#root.children]) {
      if (!(node instanceof StreamSourceNode)) continue;
      const same = sources.find((source) => source.readsSameAs(node));
      const overlapping = sources.find(({ topics }) =>
        node.topics.some((topic) => topics.includes(topic)),
      );
      if (same !== undefined) {
        same.merge(node);
        this.#root.removeChild(node);
      } else if (overlapping !== undefined) {
        throw new TopologyException(
          'Two source nodes are subscribed to overlapping but not equal input topics',
        );
      } else sources.push(node);
    }
  }

  /**
   * Marks the repartition topics that can drop records without a key. Only left and outer joins
   * need such records.
   */
  #findNullKeyFilters(): void {
    const takesNullKeys = new Map<GraphNode, boolean>();
    const visit = (node: GraphNode): boolean => {
      const known = takesNullKeys.get(node);
      if (known !== undefined) return known;
      const isTaking = [...node.children]
        .map((child) => visit(child) || child.traits.takesNullKeys === true)
        .includes(true);
      takesNullKeys.set(node, isTaking);
      if (node instanceof RepartitionNode) node.dropsNullKeys = !isTaking;
      return isTaking;
    };
    visit(this.#root);
  }

  /** Returns the nodes that `written` lacks by build priority, and adds them. Each node comes after its parents. */
  *#inOrder(written: Set<GraphNode>): Iterable<GraphNode> {
    const waiting = [...this.#root.children];
    while (waiting.length > 0) {
      waiting.sort((a, b) => a.buildPriority - b.buildPriority);
      const node = waiting.shift();
      if (node === undefined) break;
      const isReady = [...node.parents].every((parent) => written.has(parent));
      if (isReady && !written.has(node)) {
        written.add(node);
        yield node;
      }
      waiting.push(...node.children);
    }
  }
}
