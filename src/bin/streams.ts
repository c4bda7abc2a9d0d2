import { StreamsClient } from '../streams/tasks/kafka-streams.ts';
import type { StreamsProperties } from '../streams/tasks/streams-config.ts';
import type { Topology } from '../streams/topology/topology.ts';
import { nodeStreamsHost } from './node-streams-host.ts';
import { sqliteStateFolder } from './sqlite-state.ts';

export * from '../streams/public-api.ts';

/** `brokerlab/streams` on Node: runs a topology against any Kafka cluster. */
export class KafkaStreams extends StreamsClient {
  constructor(topology: Topology, properties: StreamsProperties) {
    super({ ...nodeStreamsHost(), stateFolder: sqliteStateFolder }, topology, properties);
  }
}
