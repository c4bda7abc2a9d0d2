import { nodeStreamsHost } from '../../streams/nodejs/node-streams-host.ts';
import { sqliteStateFolder } from '../../streams/nodejs/sqlite-state.ts';
import { propertiesOf, type StreamsConfig } from '../../streams/tasks/config-constants.ts';
import { StreamsClient } from '../../streams/tasks/kafka-streams.ts';
import type { StreamsProperties } from '../../streams/tasks/streams-config.ts';
import type { Topology } from '../../streams/topology/topology.ts';

export * from '../../streams/public-api.ts';

/** `brokerlab/streams` on Node: runs a topology against any Kafka cluster. */
export class KafkaStreams extends StreamsClient {
  constructor(topology: Topology, properties: StreamsProperties | StreamsConfig) {
    super(
      { ...nodeStreamsHost(), stateFolder: sqliteStateFolder },
      topology,
      propertiesOf(properties),
    );
  }
}
