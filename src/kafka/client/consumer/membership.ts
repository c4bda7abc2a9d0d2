import type { Disposable } from '../../../base/disposable.ts';
import { BrokerError, ClientError } from '../connection/client-errors.ts';
import type { TopicPartition } from '../connection/topic-partition.ts';

/** A consumer's membership in a group, with the classic protocol or that of KIP-848. */
export interface Membership extends Disposable {
  readonly memberId: string;
  /** The generation of a classic group, or the member epoch. -1 outside the group. */
  readonly generationId: number;
  /** Whether the consumer has to call `join`. */
  readonly needsJoin: boolean;
  /** Whether the member has dropped out of the group since the last call of `revoked`. */
  readonly hasLostPartitions: boolean;
  readonly identity: {
    readonly memberId: string;
    readonly generationId: number;
    readonly groupInstanceId: string | null;
  };
  /** Records that the application called poll (for `max.poll.interval.ms`). */
  polled(): void;
  /** Returns the partitions that the consumer has to give up before it calls `join`. */
  revoked(owned: readonly TopicPartition[]): readonly TopicPartition[];
  /** Asks for a rebalance. Does nothing if the broker decides about them. */
  requestJoin(): void;
  /** Tries once to get an assignment. Rejects with a ClientError, retriable if another attempt may help. */
  join(): Promise<readonly TopicPartition[]>;
  /** Leaves the group. Ignores failures: the coordinator removes silent members by itself. */
  leave(): Promise<void>;
}

/** What a membership needs of its consumer. */
export interface MembershipEvents {
  /** Returns the topics to subscribe to. */
  topics(): Promise<readonly string[]>;
  owned(): readonly TopicPartition[];
  /** Wakes up a waiting poll. */
  notify(): void;
  /** Makes the next poll reject. */
  fail(error: BrokerError): void;
}

/** Whether the application has to learn of a failed heartbeat. Otherwise it would go on reading outside its group. */
export function isFatalForMember({ code }: BrokerError): boolean {
  return code === 'FENCED_INSTANCE_ID' || code === 'GROUP_AUTHORIZATION_FAILED';
}

/** Whether a failed join is a normal part of the protocol, so that the consumer tries again. */
export function mayJoinAgain(error: unknown): boolean {
  if (!(error instanceof ClientError)) return false;
  if (error.isRetriable) return true;
  if (!(error instanceof BrokerError)) return false;
  const expected = [
    'MEMBER_ID_REQUIRED',
    'UNKNOWN_MEMBER_ID',
    'ILLEGAL_GENERATION',
    'REBALANCE_IN_PROGRESS',
    'FENCED_MEMBER_EPOCH',
  ];
  return expected.includes(error.code);
}
