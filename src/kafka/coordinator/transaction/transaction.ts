/** States in the order of their numbers in `__transaction_state`. */
export const transactionStates = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
] as const;
export type TransactionState = (typeof transactionStates)[number];

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** The immutable state of one transactional id (Kafka's `TransactionMetadata`). */
export interface Transaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Id and epoch before the last epoch bump, to recognize a repeated InitProducerId. -1 if unknown. Not in the log. */
  readonly lastProducerId: number;
  readonly lastProducerEpoch: number;
  /** `transaction.timeout.ms` of the producer. */
  readonly timeoutMs: number;
  readonly state: TransactionState;
  /** The partitions of the open transaction. The keys are `topic-partition`. */
  readonly partitions: ReadonlyMap<string, TopicPartition>;
  /** -1 if no transaction was started yet. */
  readonly startedAtMs: number;
  readonly updatedAtMs: number;
}

/** The largest epoch that a producer gets. Epochs are int16, and 32,767 is reserved for fencing. */
const epochMax = 32_766;

export function isEpochExhausted(producerEpoch: number): boolean {
  return epochMax <= producerEpoch;
}

export const noPartitions: ReadonlyMap<string, TopicPartition> = new Map();

export function newTransaction(transactionalId: string, producerId: number): Transaction {
  return {
    transactionalId,
    producerId,
    producerEpoch: -1,
    lastProducerId: -1,
    lastProducerEpoch: -1,
    timeoutMs: 0,
    state: 'Empty',
    partitions: noPartitions,
    startedAtMs: -1,
    updatedAtMs: -1,
  };
}

export function withPartitions(
  transaction: Transaction,
  added: readonly TopicPartition[],
  nowMs: number,
): Transaction {
  const partitions = new Map(transaction.partitions);
  for (const each of added) partitions.set(partitionKey(each), each);
  const isOngoing = transaction.state === 'Ongoing';
  const startedAtMs = isOngoing ? transaction.startedAtMs : nowMs;
  return { ...transaction, state: 'Ongoing', partitions, startedAtMs, updatedAtMs: nowMs };
}

export function partitionKey({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
