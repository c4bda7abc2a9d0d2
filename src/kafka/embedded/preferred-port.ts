import { isFree } from '../../base/host/nodejs/free-port.ts';
import { bindErrorOf } from '../broker/network/startup-error.ts';
import type { KafkaOptions } from './kafka-options.ts';
import { type EmbeddedKafka, startKafka } from './start-kafka.ts';

/** Starts Kafka on `port`, or on a free port if that one is taken. */
export async function startPreferringPort(
  port: number,
  options: KafkaOptions,
): Promise<EmbeddedKafka> {
  try {
    // The probe avoids the broker's error log in the usual case.
    if (await isFree(port)) return await startKafka({ ...options, port });
  } catch (error) {
    if (bindErrorOf(error)?.takenPort !== port) throw error;
  }
  return await startKafka(options);
}
