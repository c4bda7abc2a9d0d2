import { nodeClock } from '../base/host/nodejs/node-clock.ts';
import { NodeNetwork } from '../base/host/nodejs/node-network.ts';
import { NodeRandom } from '../base/host/nodejs/node-random.ts';
import { nodeScheduler } from '../base/host/nodejs/node-scheduler.ts';
import { NodeChannel } from '../kafka/broker/metadata/channel/node-channel.ts';
import type { ClientPorts } from '../kafka/client/connection/client-ports.ts';

/** Returns the ports for one of our clients in this process. */
export function localClientPorts(): ClientPorts {
  return {
    network: new NodeNetwork(),
    clock: nodeClock,
    scheduler: nodeScheduler,
    random: new NodeRandom(),
  };
}

/** Sends single requests to a node on this machine, ours or Apache's. */
export function channelTo(port: number, clientId: string, requestTimeoutMs: number): NodeChannel {
  const address = () => ({ host: 'localhost', port });
  return new NodeChannel(localClientPorts(), { address, clientId, requestTimeoutMs });
}
