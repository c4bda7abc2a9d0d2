import { sleep } from '../../../base/scheduler.ts';
import { Producer } from '../../../kafka/client/producer/producer.ts';
import { describeError } from '../../../kafka/tools/tool.ts';
import { type RunningService, required } from './running-service.ts';

const runEveryMs = 3000;

/** A periodic job. Each run creates a producer and writes one record in a transaction. */
export async function runReport(service: RunningService): Promise<void> {
  const { ctx, stopping, log } = service;
  const topic = required(service, 'topic');
  while (!stopping.aborted) {
    const producer = new Producer(service.ports, service.config);
    try {
      await producer.initTransactions();
      producer.beginTransaction();
      const value = new TextEncoder().encode(JSON.stringify({ at: ctx.clock.nowMs() }));
      await producer.sendAndWait({ topic, value });
      await producer.commitTransaction();
      log('INFO', `Committed a report to ${topic}`);
    } catch (error) {
      log('ERROR', `The report has failed: ${describeError(error)}`);
    }
    await producer.close(5000);
    await sleep(ctx.scheduler, runEveryMs, stopping);
  }
}
