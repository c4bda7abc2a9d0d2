import { findApacheKafka } from '../../../testing/processes/apache-kafka.ts';
import {
  apacheKafkaLauncher,
  BrokerProcess,
  brokerlab,
} from '../../../testing/processes/broker-process.ts';

/**
 * Starts a broker for client tests. With INTEROP_AGAINST=apache it is Apache Kafka, which checks
 * the test itself.
 */
export function startBrokerUnderTest(
  properties: Readonly<Record<string, string>> = {},
): Promise<BrokerProcess> {
  if (process.env['INTEROP_AGAINST'] !== 'apache')
    return BrokerProcess.start(brokerlab, properties);
  const kafka = findApacheKafka({ fetch: true });
  if ('reason' in kafka) throw new TypeError(kafka.reason);
  return BrokerProcess.start(apacheKafkaLauncher(kafka), properties);
}
