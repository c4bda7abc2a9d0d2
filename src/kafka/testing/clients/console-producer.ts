import { type ApacheKafka, ApacheKafkaError } from '../../../testing/processes/apache-kafka.ts';

/**
 * Sends lines with the Java console producer and acks=all. Throws if a record was not acknowledged,
 * because the tool only logs that and exits with 0.
 * The tool's default is to give up after four requests of 1.5 s. That is too soon if a dead replica
 * is still in the ISR, where it stays until its session of 9 s expires.
 */
export function produceLines(
  kafka: ApacheKafka,
  to: { readonly bootstrap: string; readonly topic: string },
  lines: readonly string[],
): void {
  const args = [
    ...['--bootstrap-server', to.bootstrap, '--topic', to.topic],
    ...['--request-timeout-ms', '30000', '--message-send-max-retries', '100'],
    ...['--producer-property', 'acks=all'],
  ];
  const stdin = `${lines.join('\n')}\n`;
  const said = kafka.output('kafka.tools.ConsoleProducer', args, { stdin });
  // The tool logs to standard output (`bench/apache-kafka/log4j.properties`).
  if (said.includes(' ERROR ')) throw new ApacheKafkaError(`not all was acknowledged: ${said}`);
}
