// The entry of `brokerlab/kafka`.
export type { RegistryOptions } from '../../kafka/embedded/embedded-registry.ts';
export type {
  EmbeddedTopic,
  KafkaJsTopic,
  KafkaOptions,
  LooseKafkaOptions,
} from '../../kafka/embedded/kafka-options.ts';
export { type EmbeddedKafka, startKafka } from '../../kafka/embedded/start-kafka.ts';
