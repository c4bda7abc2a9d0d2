import type { Clock } from '../../../base/clock.ts';
import type { Logger } from '../../../base/logger.ts';
import type { Random } from '../../../base/random.ts';
import type { Scheduler } from '../../../base/scheduler.ts';
import type { ElectionStore } from '../log/quorum-state-file.ts';
import type { RaftLog } from '../log/raft-log.ts';
import type { QuorumConfig, QuorumEffect, QuorumRules } from '../quorum/quorum-types.ts';
import type { RaftRequest, RaftResponse } from '../quorum/raft-messages.ts';
import type { VoterEndpoint } from '../voters/voter-set.ts';

/** Port: sends requests to the other replicas. A single voter never uses it. */
export interface RaftTransport {
  /** Rejects if there is no response. The client then retries later. */
  send(to: number, request: RaftRequest): Promise<RaftResponse>;
}

export interface RaftClientOptions {
  readonly nodeId: number;
  /** Ids of `controller.quorum.voters`. */
  readonly voters: readonly number[];
  readonly config: QuorumConfig;
  readonly log: RaftLog;
  readonly elections: ElectionStore;
  readonly transport: RaftTransport;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly logger: Logger;
  /** Id of the metadata log's directory (KIP-858). */
  readonly directoryId?: string;
  /**
   * Controller listeners of this node. If the host is '' (all interfaces) or the port is 0 (chosen by the system), the
   * value in the log is used (KIP-853).
   */
  readonly endpoints?: readonly VoterEndpoint[];
  /** Negative ids of the bootstrap servers, which are asked for the leader (KIP-853). */
  readonly bootstrapIds?: readonly number[];
  /** Returns `host:port` of a voter, for log messages. */
  readonly endpointOf?: (id: number) => string | undefined;
  /** Replaced only by tests. */
  readonly rules?: QuorumRules;
  /**
   * Called when writing the log or the quorum-state file failed, or when the leader lacks committed records. This node
   * can no longer take part in the quorum.
   */
  readonly onFault: (error: unknown) => void;
  /** Called before each effect is carried out. The simulator uses it for its checks and transcripts. */
  readonly observe?: (effect: QuorumEffect) => void;
}
