import { describeConfigsCall } from '../../kafka/client/connection/api-calls.ts';
import type { WatchedNode } from '../cluster/watched-node.ts';

const topicResource = 2;
const topicsPerRound = 200;
const staleAfterMs = 60_000;

/** The `cleanup.policy` of all topics. Each round reads some of those that are new or stale. */
export class CleanupPolicies {
  readonly #known = new Map<
    string,
    { readonly policy: string | undefined; readonly atMs: number }
  >();

  of(topic: string): string | undefined {
    return this.#known.get(topic)?.policy;
  }

  forget(topic: string): void {
    this.#known.delete(topic);
  }

  async ask(node: WatchedNode, topics: ReadonlySet<string>, nowMs: number): Promise<void> {
    for (const topic of this.#known.keys()) if (!topics.has(topic)) this.forget(topic);
    const ageOf = (topic: string) => nowMs - (this.#known.get(topic)?.atMs ?? -staleAfterMs);
    const resources = [...topics]
      .filter((topic) => staleAfterMs <= ageOf(topic))
      .sort((a, b) => ageOf(b) - ageOf(a))
      .slice(0, topicsPerRound)
      .map((resourceName) => ({
        resourceType: topicResource,
        resourceName,
        configurationKeys: ['cleanup.policy'],
      }));
    if (resources.length === 0) return;
    const response = await node.ask(describeConfigsCall, { resources });
    for (const { resourceName, configs } of response?.results ?? [])
      this.#known.set(resourceName, { policy: configs[0]?.value ?? undefined, atMs: nowMs });
  }
}
