import { BrokerError, TimeoutError } from '../connection/client-errors.ts';
import type { ProducerBatch } from './producer-batch.ts';

/** Returns the message of Kafka's TimeoutException for a batch that was not delivered in time. */
export function expiryMessage(batch: ProducerBatch, nowMs: number): string {
  const ageMs = Math.floor(nowMs - batch.createdAtMs);
  return `Expiring ${batch.recordCount} record(s) for ${batch.topic}-${batch.partition}:${ageMs} ms has passed since batch creation`;
}

/** Returns the warning that Kafka's Sender logs before it retries a batch. */
export function retryMessage(batch: ProducerBatch, attemptsLeft: number, error: Error): string {
  const unanswered = error instanceof TimeoutError ? 'REQUEST_TIMED_OUT' : 'NETWORK_EXCEPTION';
  const code = error instanceof BrokerError ? error.code : unanswered;
  return `Got error produce response on topic-partition ${batch.topic}-${batch.partition}, retrying (${attemptsLeft} attempts left). Error: ${code}`;
}

export function splitMessage({ topic, partition }: ProducerBatch, attemptsLeft: number): string {
  return `Got error produce response on topic-partition ${topic}-${partition}, splitting and retrying (${attemptsLeft} attempts left). Error: MESSAGE_TOO_LARGE`;
}
