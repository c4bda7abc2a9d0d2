// The entry of `brokerlab/kafka`.
export type { RegistryOptions } from '../../kafka/embedded/embedded-registry.ts';
export {
  type EmbeddedKafka,
  type EmbeddedTopic,
  type KafkaJsTopic,
  type KafkaOptions,
  type LooseKafkaOptions,
  startKafka,
} from '../../kafka/embedded/start-kafka.ts';
