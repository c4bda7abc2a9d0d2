import { sep } from 'node:path';
import { nodeClock } from '../../base/host/nodejs/node-clock.ts';
import { nodeCompression } from '../../base/host/nodejs/node-compression.ts';
import { NodeFileSystem } from '../../base/host/nodejs/node-file-system.ts';
import { NodeNetwork } from '../../base/host/nodejs/node-network.ts';
import { NodeRandom } from '../../base/host/nodejs/node-random.ts';
import { nodeScheduler } from '../../base/host/nodejs/node-scheduler.ts';
import { withSecurityFiles } from '../../kafka/client/connection/security-files.ts';
import { portableCodecs } from '../../kafka/protocol/records/portable-codecs.ts';
import { programHost } from '../program-host.ts';
import type { StreamsHost } from '../tasks/streams-host.ts';

/** Returns Node's ports for a Streams application. */
export function nodeStreamsHost(network = new NodeNetwork()): StreamsHost {
  const ports = {
    network,
    clock: nodeClock,
    scheduler: nodeScheduler,
    random: new NodeRandom(),
    codecs: portableCodecs(nodeCompression),
  };
  return {
    ...programHost({ ports, process, isOwnFrame: (line) => /\/brokerlab\/|node:/.test(line) }),
    withSecurityFiles: (properties) =>
      withSecurityFiles(
        {
          files: new NodeFileSystem(),
          network,
          env: process.env,
          cwd: process.cwd().replaceAll(sep, '/'),
        },
        properties,
      ),
  };
}
