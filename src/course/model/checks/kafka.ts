/**
 * Reads a cluster. It joins no group and creates no topic. If the cluster does not respond, or a named topic or group
 * does not exist, the call rejects and the check fails with a sentence that says so.
 */
export interface Kafka {
  /** Returns the brokers in service, sorted by id. */
  brokers(): Promise<readonly Broker[]>;
  /** Includes the internal topics. */
  topics(): Promise<readonly Topic[]>;
  topic(name: string): Promise<Topic>;
  /** Returns a topic's settings, including the defaults. */
  settings(topic: string): Promise<Readonly<Record<string, string | null>>>;
  /** Returns the settings that a broker runs with, including the defaults. */
  brokerSettings(id: number): Promise<Readonly<Record<string, string | null>>>;
  offsets(topic: string): Promise<readonly OffsetRange[]>;
  /** Returns the records by partition, then by offset. Stops 8 MiB after `from`. Without that or `last`, rejects if a partition has more than 64 MiB. */
  records(topic: string, options?: RecordOptions): Promise<readonly KafkaRecord[]>;
  groupIds(): Promise<readonly string[]>;
  group(id: string): Promise<Group>;
  shareGroup(id: string): Promise<ShareGroup>;
  /** Returns the group's position in each partition of the topic. */
  positions(group: string, topic: string): Promise<readonly Position[]>;
  /** Returns the group's commits that `__consumer_offsets` still has, oldest first. */
  commits(group: string): Promise<readonly Commit[]>;
  /** Returns the share group's states that `__share_group_state` still has, oldest first within a partition. */
  shareCommits(group: string): Promise<readonly ShareCommit[]>;
  transactions(): Promise<readonly Transaction[]>;
  quorum(): Promise<Quorum>;
  /** Needs a cluster with an authorizer. */
  acls(): Promise<readonly Acl[]>;
  /** A name that the cluster does not know has no mechanisms and no quotas. */
  user(name: string): Promise<User>;
}

export interface Broker {
  readonly id: number;
  /** As advertised. */
  readonly host: string;
  readonly port: number;
}

export interface Topic {
  readonly name: string;
  /** Changes when the topic is deleted and created again. */
  readonly topicId: string;
  readonly partitions: readonly Partition[];
}

export interface Partition {
  readonly partition: number;
  /** -1 if there is no leader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

export interface OffsetRange {
  readonly partition: number;
  readonly start: number;
  /** The high watermark. */
  readonly end: number;
}

export interface RecordOptions {
  /** Reads only this many offsets at the end of each partition. */
  readonly last?: number | undefined;
  /** By partition: the first offset to read. */
  readonly from?: Readonly<Record<number, number>> | undefined;
  /** `long` turns the eight bytes of a count into digits, and `hex` returns any bytes. The default is `text`. */
  readonly values?: 'text' | 'long' | 'hex' | undefined;
  /** The default is `read_uncommitted`. */
  readonly isolation?: 'read_uncommitted' | 'read_committed' | undefined;
}

export interface KafkaRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Readonly<Record<string, string | null>>;
}

export interface Group {
  /** Such as `Stable`, `Empty` or `PreparingRebalance`. */
  readonly state: string;
  readonly members: readonly Member[];
}

export interface ShareGroup {
  readonly memberCount: number;
  /** Includes the defaults. */
  readonly settings: Readonly<Record<string, string | null>>;
  /** The start offset and the lag are -1 before the first fetch. */
  readonly positions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly startOffset: number;
    readonly lag: number;
  }[];
}

export interface Member {
  readonly memberId: string;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly { readonly topic: string; readonly partition: number }[];
}

export interface Position extends OffsetRange {
  readonly committed: number | undefined;
  /** Without a commit, all records of the partition. */
  readonly lag: number;
}

export interface Commit {
  readonly topic: string;
  readonly partition: number;
  /** Null if the offset was deleted. */
  readonly offset: number | null;
  /** The epoch of the last record that the consumer has read. -1 if the client has sent none. */
  readonly leaderEpoch: number;
  readonly timestamp: number;
}

export interface ShareCommit {
  readonly topicId: string;
  readonly partition: number;
  readonly startOffset: number;
  /** Rises with each reset of the group's offsets. */
  readonly stateEpoch: number;
}

export interface Transaction {
  readonly transactionalId: string;
  readonly state: string;
}

/** Has the words that `kafka-acls.sh --list` prints, such as `TOPIC`, `PREFIXED`, `READ` and `ALLOW`. */
export interface Acl {
  readonly resourceType: string;
  readonly resourceName: string;
  readonly patternType: string;
  /** Such as `User:alice`. */
  readonly principal: string;
  readonly host: string;
  readonly operation: string;
  readonly permissionType: string;
}

export interface User {
  /** The SCRAM mechanisms for which the user has a password. */
  readonly mechanisms: readonly string[];
  /** The user's own quotas, such as `producer_byte_rate`, without the defaults. */
  readonly quotas: Readonly<Record<string, number>>;
}

export interface Quorum {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
}

export interface QuorumReplica {
  readonly id: number;
  readonly directoryId: string;
  /** Records behind the leader. */
  readonly lag: number;
}

export interface ZooKeeper {
  /** Returns each server's mode, such as `leader`. It is null if the server is not serving. */
  modes(): Promise<readonly (string | null)[]>;
  /** Returns undefined if the znode does not exist. */
  get(path: string): Promise<string | undefined>;
  /** Returns none if the znode does not exist. */
  children(path: string): Promise<readonly string[]>;
}
