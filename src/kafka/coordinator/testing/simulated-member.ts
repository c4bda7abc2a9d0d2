import { type ErrorCode, errorNameOf } from '../../protocol/error-codes.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/schemas/68-consumer-group-heartbeat.ts';
import type { LabMember, ListedPartitions, MemberWorld } from './lab-member.ts';

export interface MemberOptions {
  readonly instanceId?: string;
  readonly regex?: string;
  readonly assignor?: string;
  /** It never gives up a partition. */
  readonly isStubborn?: boolean;
}

const heartbeatIntervalMs = 5_000;

/** A consumer with `group.protocol=consumer`, as KIP-848 describes it: it gives up partitions, then takes new ones. */
export class SimulatedMember implements LabMember {
  readonly memberId: string;
  /** The partitions that it reads now, as `topic-partition`. */
  readonly owned = new Set<string>();
  epoch = 0;
  isAlive = true;
  topics: readonly string[];
  lastError: ErrorCode = 'NONE';
  readonly #lab: MemberWorld;
  readonly #options: MemberOptions;
  #sentTopics: readonly string[] | undefined;
  #hasNews = false;

  constructor(
    lab: MemberWorld,
    memberId: string,
    topics: readonly string[],
    options: MemberOptions,
  ) {
    this.#lab = lab;
    this.memberId = memberId;
    this.topics = topics;
    this.#options = options;
    this.#after(0);
  }

  /** Dies without a word. */
  kill(): void {
    this.isAlive = false;
    this.owned.clear();
  }

  leave(): void {
    this.kill();
    const { instanceId = null } = this.#options;
    void this.#lab.send({ ...this.#request(), memberEpoch: instanceId === null ? -1 : -2 });
  }

  #after(delayMs: number): void {
    this.#lab.scheduler.after(delayMs, () => {
      if (this.isAlive) void this.#beat();
    });
  }

  async #beat(): Promise<void> {
    const isJoin = this.epoch === 0;
    const hasNewTopics = this.#sentTopics !== this.topics;
    const { regex = null, assignor = null } = this.#options;
    const { topics } = this;
    const response = await this.#lab.send({
      ...this.#request(),
      rebalanceTimeoutMs: isJoin ? 60_000 : -1,
      subscribedTopicNames: isJoin || hasNewTopics ? topics : null,
      subscribedTopicRegex: isJoin ? regex : null,
      serverAssignor: isJoin ? assignor : null,
      topicPartitions: isJoin || this.#hasNews ? this.#lab.toLists(this.owned) : null,
    });
    if (!this.isAlive) return;
    this.lastError = errorNameOf(response.errorCode ?? 0);
    if (this.lastError === 'NONE') {
      this.#sentTopics = topics;
      this.epoch = response.memberEpoch ?? 0;
      this.#hasNews = false;
      if (response.assignment) this.#reconcile(response.assignment.topicPartitions ?? []);
    } else if (!retriable.has(this.lastError)) {
      this.owned.clear();
      this.epoch = 0;
    }
    this.#after(this.#hasNews || this.lastError !== 'NONE' ? 100 : heartbeatIntervalMs);
  }

  #reconcile(assigned: readonly ListedPartitions[]): void {
    const target = this.#lab.toNames(assigned);
    for (const partition of this.owned) {
      if (!target.has(partition) && this.#options.isStubborn !== true) this.owned.delete(partition);
    }
    for (const partition of target) this.owned.add(partition);
    this.#hasNews = this.#options.isStubborn !== true;
  }

  #request(): ConsumerGroupHeartbeatRequest {
    return {
      groupId: this.#lab.groupId,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      instanceId: this.#options.instanceId ?? null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: null,
    };
  }
}

const retriable: ReadonlySet<ErrorCode> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'UNRELEASED_INSTANCE_ID',
]);
