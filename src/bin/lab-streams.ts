import { NodeFileSystem } from '../host/nodejs/node-file-system.ts';
import { NodeNetwork } from '../host/nodejs/node-network.ts';
import { ObservedStreams } from '../streams/observer/observed-streams.ts';
import type { StreamsProperties } from '../streams/tasks/streams-config.ts';
import type { Topology } from '../streams/topology/topology.ts';
import { RootedFileSystem } from './guest/rooted-file-system.ts';
import { nodeStreamsHost } from './node-streams-host.ts';

export * from '../streams/public-api.ts';

/** `brokerlab/streams` on a lab machine inside a container. */
export class KafkaStreams extends ObservedStreams {
  constructor(topology: Topology, properties: StreamsProperties) {
    const { LAB_HOST: machine = 'worker1', LAB_ROOT: root = process.cwd() } = process.env;
    const host = nodeStreamsHost(new NodeNetwork({ hosts: { [machine]: '127.0.0.1' } }));
    const files = new RootedFileSystem(new NodeFileSystem(), root);
    super({ ...host, files, pid: process.pid }, topology, properties);
  }
}
