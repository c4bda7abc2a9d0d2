import type { Logger } from '../../base/logger.ts';
import type { RecordHeader } from '../../kafka/protocol/records/record-iterator.ts';

import type { Awaitable } from '../records/promises.ts';
import type { TaskId } from '../state/task-id.ts';
import type { ConsumerRecord } from '../topology/processor.ts';

/** CONTINUE skips the record. FAIL ends the thread. */
export type ExceptionHandlerResponse = 'CONTINUE' | 'FAIL';

/** A record with the bytes of its key and value. */
export type UnreadableRecord = Omit<ConsumerRecord, 'key' | 'value'> & {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
};

/** The producer's own type would pull the whole client into the package's declarations. */
interface ProducerRecord {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly key?: Uint8Array | null | undefined;
  readonly value: Uint8Array | null;
  readonly timestamp?: number | undefined;
  readonly headers?: readonly RecordHeader[] | undefined;
}

export interface HandlerContext {
  taskId(): TaskId;
  readonly logger: Logger;
}

/** Called for records that cannot be deserialized (`default.deserialization.exception.handler`). */
export interface DeserializationExceptionHandler {
  handle(
    context: HandlerContext,
    record: UnreadableRecord,
    exception: unknown,
  ): Awaitable<ExceptionHandlerResponse>;
}

/** Called for records that cannot be written (`default.production.exception.handler`). */
export interface ProductionExceptionHandler {
  /** The broker or the producer has rejected the record. */
  handle(record: ProducerRecord, exception: unknown): Awaitable<ExceptionHandlerResponse>;
  /** The serializer has rejected the record. Without this method, the error ends the thread. */
  handleSerializationException?(
    record: { readonly topic: string; readonly key: unknown; readonly value: unknown },
    exception: unknown,
  ): Awaitable<ExceptionHandlerResponse>;
}

const logSource = 'org.apache.kafka.streams.errors.';

/** Ends the thread at the first record that cannot be deserialized. This is the default. */
export class LogAndFailExceptionHandler implements DeserializationExceptionHandler {
  handle(context: HandlerContext, record: UnreadableRecord): ExceptionHandlerResponse {
    context.logger.log(
      'ERROR',
      `${logSource}LogAndFailExceptionHandler`,
      describe(context, record),
    );
    return 'FAIL';
  }
}

/** Skips records that cannot be deserialized, and logs a warning for each. */
export class LogAndContinueExceptionHandler implements DeserializationExceptionHandler {
  handle(context: HandlerContext, record: UnreadableRecord): ExceptionHandlerResponse {
    const source = `${logSource}LogAndContinueExceptionHandler`;
    context.logger.log('WARN', source, describe(context, record));
    return 'CONTINUE';
  }
}

/** Ends the thread when a record cannot be written. This is the default. */
export class DefaultProductionExceptionHandler implements ProductionExceptionHandler {
  handle(): ExceptionHandlerResponse {
    return 'FAIL';
  }
}

function describe(context: HandlerContext, { topic, partition, offset }: UnreadableRecord): string {
  return `Exception caught during Deserialization, taskId: ${context.taskId()}, topic: ${topic}, partition: ${partition}, offset: ${offset}`;
}
