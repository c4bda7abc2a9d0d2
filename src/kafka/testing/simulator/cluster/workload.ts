/** The clients of a simulated cluster. */
export interface Workload {
  /** The number of operations whose result is still unknown. */
  readonly unsettledCount: number;
  readonly counts: Readonly<Record<string, number>>;
  createTopic(): Promise<void>;
  start(): void;
  /** Starts nothing new. Running operations can still complete. */
  stop(): void;
  /** Writes one record to each partition. Resolves when all are acknowledged. */
  writeOnce(): Promise<void>;
  /** Reads everything from the beginning and checks it. */
  readAll(): Promise<void>;
  dispose(): void;
}
