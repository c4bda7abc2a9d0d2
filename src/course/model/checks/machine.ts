/**
 * Reads a machine without starting a process there. A path is absolute, or begins with `~/` or `$KAFKA_HOME/`. If a
 * file does not exist, the call rejects and the check fails with a sentence that says so.
 */
export interface Machine {
  read(path: string): Promise<string>;
  /** Returns the lines that are not blank. */
  lines(path: string): Promise<readonly string[]>;
  /** Returns undefined if the path does not exist. */
  stat(path: string): Promise<FileInfo | undefined>;
  /** Returns the sorted names in a directory, or none if it does not exist. */
  list(path: string): Promise<readonly string[]>;
  /** Parses a `.properties` file. */
  properties(path: string): Promise<Readonly<Record<string, Property>>>;
  /** Returns the batches of a log segment. */
  batches(path: string, range?: BatchRange): Promise<readonly Batch[]>;
  /** Returns the records of a segment or a snapshot of the metadata log, without `NO_OP_RECORD`. */
  metadata(path: string): Promise<readonly MetadataRecord[]>;
  /** Returns the output of `kafka-dump-log.sh --cluster-metadata-decoder`. */
  metadataDump(path: string): Promise<string>;
  /** Returns the machine's time, in milliseconds since the epoch. */
  nowMs(): Promise<number>;
  processes(): Promise<readonly Process[]>;
  isListening(port: number): Promise<boolean>;
  /** Sends an HTTP request. Returns undefined if no server responds. */
  http(port: number, path: string, request?: HttpRequest): Promise<HttpResponse | undefined>;
  /** Returns the links from this machine that are cut or slow. */
  faults(): Promise<readonly LinkFault[]>;
}

export interface FileInfo {
  readonly kind: 'file' | 'directory';
  readonly sizeBytes: number;
  readonly modifiedAtMs: number;
}

export interface Property {
  readonly value: string;
  /** The line that takes effect, counted from 1. */
  readonly line: number;
}

export interface BatchRange {
  readonly first?: number;
  readonly last?: number;
}

export interface Batch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly count: number;
  readonly sizeBytes: number;
  readonly compression: string;
  /** -1 without idempotence. */
  readonly producerId: number;
  readonly leaderEpoch: number;
  readonly firstTimestamp: number;
  readonly maxTimestamp: number;
  /** The batch's line in the output of `kafka-dump-log.sh`. */
  readonly text: string;
}

export interface MetadataRecord {
  readonly offset: number;
  readonly timestamp: number;
  /** Such as `TOPIC_RECORD`. */
  readonly type: string;
  readonly data: Readonly<Record<string, unknown>>;
}

export interface Process {
  readonly pid: number;
  readonly command: readonly string[];
  readonly startedAtMs: number;
  /** The working directory at the start. Absent for a job that runs inside a shell. */
  readonly cwd?: string;
  /** The name that `jps` prints, such as `Kafka`. */
  readonly javaName: string | undefined;
}

export interface HttpRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface HttpResponse {
  readonly status: number;
  /** By lower-case name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface LinkFault {
  readonly to: string;
  readonly isCut: boolean;
  readonly delayMs: number;
}
