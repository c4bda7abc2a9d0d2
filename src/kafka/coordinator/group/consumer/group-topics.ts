// Simplified: Kafka 4 stores the topics of a regular expression in records of their own (key type 16). Here they are
// found again after a failover, which starts a new group epoch.

/** Port: the topics of the cluster, as far as consumer groups need them. */
export interface GroupTopics {
  /** Another value after each change of a topic. Compared by identity. */
  readonly version: unknown;
  byName(name: string): GroupTopic | undefined;
  nameOf(topicId: string): string | undefined;
  /** Returns what is wrong with a regular expression, or undefined if it is valid. */
  faultOf(regex: string): string | undefined;
  /** The names that a valid regular expression of RE2 matches as a whole. */
  matching(regex: string): readonly string[];
}

export interface GroupTopic {
  readonly topicId: string;
  readonly topicName: string;
  readonly numPartitions: number;
}

export const noTopics: GroupTopics = {
  version: undefined,
  byName: () => undefined,
  nameOf: () => undefined,
  faultOf: () => undefined,
  matching: () => [],
};
