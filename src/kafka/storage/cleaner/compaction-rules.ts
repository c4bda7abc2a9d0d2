/**
 * The rules that make compaction safe. Every broker uses `kafkaCompactionRules`. The simulator replaces a rule with a
 * wrong one to prove that it notices.
 */
export interface CompactionRules {
  /** Whether compaction keeps a record. `newestOffset` is that of its key in the dirty part of the log, or -1. */
  readonly keeps: (offset: number, newestOffset: number) => boolean;
  /** Until when a tombstone stays that is cleaned for the first time now. */
  readonly deleteHorizonMs: (nowMs: number, deleteRetentionMs: number) => number;
}

export const kafkaCompactionRules: CompactionRules = {
  keeps: (offset, newestOffset) => newestOffset <= offset,
  deleteHorizonMs: (nowMs, deleteRetentionMs) => nowMs + deleteRetentionMs,
};
