import type { Disposable } from '../../../../base/disposable.ts';
import type { ClientPorts } from '../../../client/connection/client-ports.ts';
import type { ConnectionSecurity } from '../../../client/connection/connection-security.ts';
import type { Controller } from '../../../controller/controller.ts';
import { NodeChannel } from './node-channel.ts';

export interface BrokerChannelsOptions {
  readonly controller: Controller;
  readonly interBrokerListenerName: string;
  readonly clientId: string;
  /** `request.timeout.ms` */
  readonly requestTimeoutMs: number;
  readonly security: ConnectionSecurity;
}

/** Connections to other brokers, one each, for requests of one kind. */
export class BrokerChannels implements Disposable {
  readonly #ports: ClientPorts;
  readonly #options: BrokerChannelsOptions;
  readonly #channels = new Map<number, NodeChannel>();

  constructor(ports: ClientPorts, options: BrokerChannelsOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  to(nodeId: number): NodeChannel {
    const known = this.#channels.get(nodeId);
    if (known !== undefined) return known;
    const { controller, interBrokerListenerName, ...options } = this.#options;
    const address = () => {
      const { endPoints } = controller.image.brokers.get(nodeId) ?? { endPoints: [] };
      return endPoints.find(({ name }) => name === interBrokerListenerName);
    };
    const channel = new NodeChannel(this.#ports, { ...options, address });
    this.#channels.set(nodeId, channel);
    return channel;
  }

  dispose(): void {
    for (const channel of this.#channels.values()) channel.dispose();
  }
}
