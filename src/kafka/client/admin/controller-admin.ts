import type { MessageInput, MessageOf, MessageSchema } from '../../protocol/schema.ts';
import { type ApiCall, describeClusterCall } from '../connection/api-calls.ts';
import type { ClientProperties } from '../connection/client-config.ts';
import { BrokerError } from '../connection/client-errors.ts';
import type { ClientPorts } from '../connection/client-ports.ts';
import { ClusterClient } from '../connection/cluster-client.ts';
import { warnOfUnusedSettings } from '../connection/unused-settings.ts';
import { Admin } from './admin.ts';
import { readAdminConfig } from './admin-config.ts';
import { throwIfError } from './response-errors.ts';

const controllersEndpointType = 2;

/** An admin that connects to controllers (`--bootstrap-controller`, KIP-919). Sends everything to the active one. */
export class ControllerAdmin extends Admin {
  /** Creates an admin. `bootstrap.servers` lists controllers. Throws ConfigError. */
  static override create(ports: ClientPorts, properties: ClientProperties): ControllerAdmin {
    const config = readAdminConfig(properties);
    warnOfUnusedSettings(ports, 'admin', properties);
    const prefix = `[AdminClient clientId=${config.clientId}] `;
    return new ControllerAdmin(new ClusterClient(ports, config, prefix), config.apiTimeoutMs);
  }

  override call<Q extends MessageSchema, S extends MessageSchema>(
    apiName: string,
    call: ApiCall<Q, S>,
    message: MessageInput<Q>,
  ): Promise<MessageOf<S>> {
    return this.retry(apiName, async () => {
      const { controllerId } = await this.#describeControllers();
      if (controllerId < 0) throw new BrokerError('NOT_CONTROLLER');
      return await this.client.sendTo(controllerId, call, message);
    });
  }

  override async refreshNodes(): Promise<void> {
    await this.#describeControllers();
  }

  override async describeCluster() {
    return await this.retry('listNodes', () => this.#describeControllers());
  }

  /** Asks any controller for the list of controllers and the active one. */
  async #describeControllers() {
    const response = await this.client.sendToAny(describeClusterCall, {
      endpointType: controllersEndpointType,
    });
    throwIfError(response.errorCode, response.errorMessage);
    const { brokers } = this.client.metadata;
    brokers.clear();
    for (const { brokerId, host, port, rack } of response.brokers) {
      brokers.set(brokerId, { id: brokerId, host, port, rack });
    }
    return response;
  }
}
