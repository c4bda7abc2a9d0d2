import { isInternalTopic } from '../../kafka/protocol/internal-topics.ts';
import type { SourceDefinition } from '../topology/node-definitions.ts';
import { type SubTopology, subTopologiesOf } from '../topology/sub-topologies.ts';
import { matches, type TopologyBuilder } from '../topology/topology-builder.ts';

/** A sub-topology and its topics, with their names in the cluster. */
export interface SubTopologyPlan {
  readonly subTopology: SubTopology;
  /** The source of each topic. */
  readonly sources: ReadonlyMap<string, SourceDefinition>;
  /** The changelog topics by store, for stores that are restored from one. */
  readonly changelogs: ReadonlyMap<string, string>;
  /** All stores, those without a changelog too. */
  readonly storeNames: readonly string[];
}

/**
 * The topology with the names of its topics in the cluster. Internal topics have the application id
 * as prefix.
 */
export class TopologyPlan {
  readonly builder: TopologyBuilder;
  readonly subTopologies: readonly SubTopologyPlan[];
  readonly #applicationId: string;

  /** Patterns select topics from `existingTopics`. */
  constructor(builder: TopologyBuilder, applicationId: string, existingTopics: readonly string[]) {
    this.builder = builder;
    this.#applicationId = applicationId;
    this.subTopologies = subTopologiesOf(builder).map((subTopology) => ({
      subTopology,
      sources: this.#sourcesOf(subTopology, existingTopics),
      changelogs: this.#changelogsOf(subTopology),
      storeNames: storesIn(builder, subTopology),
    }));
  }

  /** True if the topology has a window or session store. */
  get hasWindows(): boolean {
    return [...this.builder.stores.values()].some(
      ({ builder }) => builder.retentionMs !== undefined,
    );
  }

  /** Combines all sub-topologies into one. TopologyTestDriver runs this. */
  whole(): SubTopologyPlan {
    return this.#joined(false);
  }

  /** The global tables. Every instance fills its own copy. */
  global(): SubTopologyPlan {
    return this.#joined(true);
  }

  #joined(isGlobal: boolean): SubTopologyPlan {
    const parts = this.subTopologies.filter(({ subTopology }) => subTopology.isGlobal === isGlobal);
    const nodes = parts.flatMap(({ subTopology }) => subTopology.nodes);
    return {
      subTopology: { id: 0, isGlobal, nodes },
      sources: new Map(parts.flatMap(({ sources }) => [...sources])),
      changelogs: new Map(parts.flatMap(({ changelogs }) => [...changelogs])),
      storeNames: parts.flatMap(({ storeNames }) => storeNames),
    };
  }

  /** Adds the application id to the name of an internal topic. */
  topicOnCluster(topic: string): string {
    return this.builder.repartitionTopics.has(topic) ? `${this.#applicationId}-${topic}` : topic;
  }

  #sourcesOf({ nodes }: SubTopology, existingTopics: readonly string[]) {
    const sources = new Map<string, SourceDefinition>();
    for (const node of nodes) {
      if (node.kind !== 'source') continue;
      const matching = existingTopics.filter(
        (topic) => matches(node.pattern, topic) && !this.#isInternal(topic),
      );
      for (const topic of [...node.topics, ...matching])
        sources.set(this.topicOnCluster(topic), node);
    }
    return sources;
  }

  /** True for the topics of Kafka itself and of this application. Patterns skip them. */
  #isInternal(topic: string): boolean {
    const { repartitionTopics, stores } = this.builder;
    if (isInternalTopic(topic)) return true;
    const names = [
      ...repartitionTopics.keys(),
      ...[...stores.keys()].map((name) => `${name}-changelog`),
    ];
    return names.some((name) => topic === `${this.#applicationId}-${name}`);
  }

  #changelogsOf(subTopology: SubTopology): ReadonlyMap<string, string> {
    const changelogs = new Map<string, string>();
    for (const name of subTopology.isGlobal ? [] : storesIn(this.builder, subTopology)) {
      const builder = this.builder.stores.get(name)?.builder;
      const sourceTopic = this.builder.sourceTopicOfStore.get(name);
      if (sourceTopic !== undefined) changelogs.set(name, sourceTopic);
      else if (builder?.loggingEnabled() === true)
        changelogs.set(name, `${this.#applicationId}-${name}-changelog`);
    }
    return changelogs;
  }
}

/** The stores that a sub-topology's processors use, or the global ones. */
function storesIn(builder: TopologyBuilder, { nodes, isGlobal }: SubTopology): readonly string[] {
  const names = new Set(nodes.map(({ name }) => name));
  if (isGlobal) {
    const globalStores = [...builder.globalStores];
    return globalStores.flatMap(([name, { source }]) => (names.has(source.name) ? [name] : []));
  }
  return [...builder.stores].flatMap(([name, { processors }]) =>
    [...processors].some((processor) => names.has(processor)) ? [name] : [],
  );
}

/** The data about topics that is needed to assign tasks. */
export interface PreparedTopics {
  readonly plan: TopologyPlan;
  /** The partition counts of all topics that the topology reads, and of its changelogs. */
  readonly partitionCounts: ReadonlyMap<string, number>;
  /** New internal topics have taken the place of others with generated names. */
  readonly startsEmpty?: boolean;
}
