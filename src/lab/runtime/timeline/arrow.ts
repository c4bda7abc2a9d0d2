import type { TimelineSubject } from '../../../course/model/panes.ts';
import type { Exchange } from '../inspector/exchange-matcher.ts';
import type { Sentence } from './sentences.ts';

/** `routine` is what the timeline folds: heartbeats, empty fetches and lookups. */
export type Subject = Exclude<TimelineSubject, 'all'>;

/** A process in the sequence diagram. A Kafka server keeps its lane when it restarts. */
export interface Lane {
  readonly id: string;
  readonly machine: string;
  /** A server's machine, or a client's id. */
  readonly name: string;
  readonly program: string;
  readonly isServer: boolean;
}

/** What a frame means. */
export interface Meaning {
  readonly subject: Subject;
  readonly says: Sentence;
  /** The values of the sentence, apart from `from`, `to` and `api`. */
  readonly values?: Readonly<Record<string, string | number>>;
  /** Follows the API's name on the arrow. It is not translated. */
  readonly label?: string;
  readonly facts?: readonly Fact[];
  readonly isError?: boolean;
}

/** A request, a response, or the exit of a process. */
export interface Arrow extends Meaning {
  readonly id: number;
  /** When it was sent. Wall-clock time, with fractions. */
  readonly atMs: number;
  readonly side: 'request' | 'response' | 'exit';
  readonly api: string;
  readonly from: Lane;
  readonly to: Lane;
  /** The frames, cut off before their first secret. */
  readonly exchange?: Exchange | undefined;
  readonly isMasked?: boolean;
}

/** What a frame proves about the cluster. Facts fill the time between two samples. */
export type Fact = PartitionFact | GroupFact | VoterFact | TransactionFact;

export interface PartitionFact {
  readonly kind: 'partition';
  readonly topic: string;
  readonly partition: number;
  /** The log of the replica on this machine reaches at least this far. */
  readonly log?: { readonly machine: string; readonly endOffset: number };
  readonly highWatermark?: number | undefined;
  readonly isr?: readonly number[] | undefined;
  readonly leader?: number | undefined;
}

export interface GroupFact {
  readonly kind: 'group';
  readonly group: string;
  readonly state?: string;
  readonly memberCount?: number;
  /** Tells members apart. `member` is a client id, which several members may share. */
  readonly memberId?: string;
  /** Partitions are named as `orders-0`. */
  readonly assigned?: { readonly member: string; readonly partitions: readonly string[] };
  /** What a cooperative member goes on reading while it rejoins. */
  readonly kept?: { readonly member: string; readonly partitions: readonly string[] };
  readonly committed?: Readonly<Record<string, number>>;
}

export type VoterRole = 'leader' | 'follower' | 'candidate' | 'voted' | 'resigned' | 'silent';

export interface VoterFact {
  readonly kind: 'voter';
  readonly machine: string;
  /** Undefined for an exit, which ends any role. */
  readonly epoch?: number;
  readonly role: VoterRole;
  readonly logEndOffset?: number;
}

export interface TransactionFact {
  readonly kind: 'transaction';
  readonly transactionalId: string;
  readonly state: 'initialised' | 'open' | 'committed' | 'aborted';
  readonly producer?: { readonly producerId: number; readonly producerEpoch: number };
  /** A partition of the transaction, and the offsets that one request wrote to it. */
  readonly partition?: string;
  readonly offsets?: readonly [first: number, last: number];
}

/** What the inspector's worker has seen since its last event. */
export interface ArrowBatch {
  readonly event: 'arrows';
  readonly arrows: readonly Arrow[];
  /** When the first and the last frames were lost, and how many. */
  readonly gap: Gap | undefined;
}

/** A time for which arrows are missing. */
export interface Gap {
  readonly reason: 'flood' | 'paused' | 'dropped';
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
}
