import { TopologyException } from '../records/exceptions.ts';
import type { StateStore, StoreBuilder } from '../state/state-store.ts';
import type { SerdeChoice } from '../state/store-serdes.ts';
import type {
  NodeDefinition,
  RepartitionTopicDefinition,
  SourceDefinition,
  StoreDefinition,
} from './node-definitions.ts';

/**
 * Collects nodes, stores and internal topics and checks that they fit together (Java's
 * InternalTopologyBuilder). Keeps the order in which nodes were added.
 */
export class TopologyBuilder {
  readonly nodes = new Map<string, NodeDefinition>();
  readonly stores = new Map<string, StoreDefinition>();
  /** Global stores and their topics. Every instance fills them from all partitions. */
  readonly globalStores = new Map<string, GlobalStoreDefinition>();
  readonly repartitionTopics = new Map<string, RepartitionTopicDefinition>();
  /** Stores that are restored from their source topic. They need no changelog. */
  readonly sourceTopicOfStore = new Map<string, string>();
  /** Those of them whose serdes differ from their source's. A restore converts each record. */
  readonly convertedStores = new Map<
    string,
    { readonly source: SourceDefinition; readonly serdes: SerdeChoice<unknown, unknown> }
  >();
  /** Groups of sources whose topics need the same number of partitions. */
  copartitionGroups: Set<string>[] = [];
  /** By node: an error whose stack leads to the program's line that has declared it. */
  readonly origins = new Map<string, Error>();
  /** The origin of the DSL's operator whose nodes are being added. */
  operatorOrigin: Error | undefined;

  addNode(node: NodeDefinition): void {
    const kind = node.kind === 'sink' ? 'Sink' : 'Processor';
    if (this.nodes.has(node.name)) {
      throw new TopologyException(`Processor ${node.name} is already added.`);
    }
    if (node.kind === 'source') this.#checkTopics(node);
    else this.#checkPredecessors(node, kind);
    this.nodes.set(node.name, node);
    this.origins.set(node.name, this.operatorOrigin ?? new Error(node.name));
  }

  addStateStore(builder: StoreBuilder<StateStore>, processors: readonly string[]): void {
    const name = builder.name();
    const known = this.stores.get(name);
    if (known !== undefined && known.builder !== builder) {
      throw new TopologyException(
        `A different StateStore has already been added with the name ${name}`,
      );
    }
    if (this.globalStores.has(name)) {
      throw new TopologyException(
        `A different GlobalStateStore has already been added with the name ${name}`,
      );
    }
    if (known === undefined) this.stores.set(name, { builder, processors: new Set() });
    for (const processor of processors) this.connect(processor, name);
  }

  /**
   * Connects a processor to a store. Processors that share a store belong to the same sub-topology.
   */
  connect(processorName: string, storeName: string): void {
    if (this.globalStores.has(storeName)) {
      throw new TopologyException(
        `Global StateStore ${storeName} can be used by a Processor without being specified; it should not be explicitly passed.`,
      );
    }
    const store = this.stores.get(storeName);
    if (store === undefined)
      throw new TopologyException(`StateStore ${storeName} is not added yet.`);
    const node = this.nodes.get(processorName);
    if (node === undefined) {
      throw new TopologyException(`Processor ${processorName} is not added yet.`);
    }
    if (node.kind !== 'processor') {
      throw new TopologyException(
        `cannot connect a state store ${storeName} to a source node or a sink node.`,
      );
    }
    store.processors.add(processorName);
    node.stores.add(storeName);
  }

  addGlobalStore(definition: GlobalStoreDefinition): void {
    const { builder, source, processor } = definition;
    const name = builder.name();
    if (this.stores.has(name)) {
      throw new TopologyException(
        `A different StateStore has already been added with the name ${name}`,
      );
    }
    if (builder.loggingEnabled()) {
      throw new TopologyException(
        `StateStore ${name} for global table must not have logging enabled.`,
      );
    }
    if (source.name === processor.name) {
      throw new TopologyException('sourceName and processorName must be different.');
    }
    this.addNode(source);
    this.addNode(processor);
    processor.stores.add(name);
    this.globalStores.set(name, definition);
  }

  isGlobalSource(name: string): boolean {
    return [...this.globalStores.values()].some(({ source }) => source.name === name);
  }

  #checkTopics(node: SourceDefinition): void {
    if (node.topics.length === 0 && node.pattern === undefined) {
      throw new TopologyException('You must provide at least one topic');
    }
    for (const other of this.nodes.values()) {
      if (other.kind !== 'source') continue;
      const taken = node.topics.find(
        (topic) => other.topics.includes(topic) || matches(other.pattern, topic),
      );
      if (taken !== undefined) {
        throw new TopologyException(
          `Topic ${taken} has already been registered by another source.`,
        );
      }
    }
  }

  #checkPredecessors(node: Exclude<NodeDefinition, SourceDefinition>, kind: string): void {
    if (node.predecessors.length === 0) {
      throw new TopologyException(`${kind} ${node.name} must have at least one parent`);
    }
    for (const name of node.predecessors) {
      if (name === node.name) {
        throw new TopologyException(`Processor ${name} cannot be a predecessor of itself.`);
      }
      const predecessor = this.nodes.get(name);
      if (predecessor === undefined) {
        const suffix = kind === 'Sink' ? '' : ` for ${node.name}`;
        throw new TopologyException(`Predecessor processor ${name} is not added yet${suffix}.`);
      }
      if (predecessor.kind === 'sink') {
        throw new TopologyException(`Sink ${name} cannot be used a parent.`);
      }
    }
  }
}

export interface GlobalStoreDefinition {
  readonly builder: StoreBuilder<StateStore>;
  readonly source: SourceDefinition;
  readonly processor: Extract<NodeDefinition, { kind: 'processor' }>;
}

/** True if the pattern matches the topic's whole name. */
export function matches(pattern: RegExp | undefined, topic: string): boolean {
  return pattern !== undefined && new RegExp(`^(?:${pattern.source})$`, pattern.flags).test(topic);
}
