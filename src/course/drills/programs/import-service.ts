import { sleep } from '../../../base/scheduler.ts';
import { Producer } from '../../../kafka/client/producer/producer.ts';
import { describeError } from '../../../kafka/tools/tool.ts';
import { type RunningService, required } from './running-service.ts';

/** A batch job that writes a file in one transaction. The second part of the file never comes. */
export async function runImport(service: RunningService): Promise<void> {
  const { ctx, stopping, log } = service;
  const topic = required(service, 'topic');
  while (!stopping.aborted) {
    const producer = new Producer(service.ports, service.config);
    try {
      await importFirstPart(service, producer, topic);
    } catch (error) {
      log('ERROR', `The import has failed and will restart: ${describeError(error)}`);
    }
    // This also aborts the transaction.
    await producer.close(5000);
    await sleep(ctx.scheduler, 2000, stopping);
  }
}

async function importFirstPart(
  { ctx, unit, stopping, log }: RunningService,
  producer: Producer,
  topic: string,
): Promise<void> {
  await producer.initTransactions();
  producer.beginTransaction();
  const value = new TextEncoder().encode(JSON.stringify({ id: 0, at: ctx.clock.nowMs() }));
  await producer.sendAndWait({ topic, partition: Number(unit['partition']), value });
  while (!stopping.aborted) {
    log('INFO', 'Part 1 of 2 is written. Waiting for the partner to upload part 2');
    await sleep(ctx.scheduler, 30_000, stopping);
  }
}
