import type { Clock } from '../../../base/clock.ts';
import type { FileSystem } from '../../../base/file-system.ts';
import type { Logger } from '../../../base/logger.ts';
import type { CompressionCodecs } from '../../protocol/records/compression.ts';
import type { DiskReserve } from '../disk-reserve.ts';
import type { RecentAppendsBudget } from '../producers/recent-appends.ts';
import type { AppendError } from './append-validation.ts';
import type { LogConfig } from './log-config.ts';

/** Ports and services that all logs of a process share. */
export interface LogContext {
  readonly files: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Must be prepared for every compression type that a client may send. */
  readonly codecs: CompressionCodecs;
  /** Called when writing to a log's folder fails. After any error but DiskFullError, the log refuses all writes. */
  readonly onStorageError: (folder: string, error: unknown) => void;
  /** The reserve of the log's directory. Deletions may spend it. Appends are refused until it is whole again. */
  readonly reserve?: DiskReserve | undefined;
  /** If given, the last appends stay in memory for `readRecent`. */
  readonly recentAppends?: RecentAppendsBudget;
}

export interface LogOpenOptions {
  readonly topic: string;
  readonly partition: number;
  /** 22 characters. Undefined if it is not known. */
  readonly topicId?: string | undefined;
  /** An absolute path. The folder must exist. */
  readonly folder: string;
  readonly config: LogConfig;
  /** Whether the last process closed the log. False by default. */
  readonly isCleanShutdown?: boolean;
  /** True if the folder was just made and has no log yet. */
  readonly isNew?: boolean;
  readonly recoveryPoint?: number;
  readonly logStartOffset?: number;
}

export interface LogAppendInfo {
  readonly kind: 'appended';
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly maxTimestamp: number;
  /** -1 unless the topic has LogAppendTime. */
  readonly logAppendTime: number;
  readonly logStartOffset: number;
  readonly recordCount: number;
  readonly sizeBytes: number;
  /** Whether the batch was appended before. If so, the offsets are the original ones. */
  readonly isDuplicate: boolean;
}

export type AppendResult = LogAppendInfo | AppendError;

export interface ReadOptions {
  /** Whether to return the first batch even if it is longer than `maxBytes` (KIP-74). False by default. */
  readonly minOneMessage?: boolean;
  /**
   * Batches that start at this offset or later are left out. Consumers pass the high watermark or the last stable
   * offset. The log's end by default.
   */
  readonly upTo?: number;
}

export type LogRead =
  | {
      readonly kind: 'records';
      /** Whole batches, starting with the one that contains the requested offset. The caller may keep the bytes. */
      readonly bytes: Uint8Array;
    }
  | { readonly kind: 'error'; readonly errorCode: 'OFFSET_OUT_OF_RANGE' };
