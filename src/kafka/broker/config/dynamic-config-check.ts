import { isConfigResourceType } from '../../controller/features/share-version.ts';
import {
  brokerConfigOverrides,
  configResourceTypes,
  type MetadataImage,
} from '../../controller/image/metadata-image.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { ConfigException } from './config-exception.ts';
import { KafkaConfig } from './kafka-config.ts';

interface ConfigChange {
  readonly name: string;
  readonly value: string | null;
}

/** Whether the name of a BROKER resource is an integer in Java's format. */
export function isNodeId(name: string): boolean {
  return /^[+-]?\d{1,10}$/.test(name);
}

/**
 * Checks a change of broker configs before it is sent to the controller. Returns the error message, or null if this
 * broker finds no error. The controller checks all other changes.
 */
export function ownConfigProblem(
  { node: { config, controller, nodeId }, client, isForwarded }: NodeRequestContext,
  resource: { readonly resourceType: number; readonly resourceName: string },
  changes: readonly ConfigChange[],
): string | null {
  const { resourceType, resourceName } = resource;
  // Controllers accept configs of all nodes.
  if (isForwarded || config.isControllerListener(client.listenerName)) return null;
  if (!isConfigResourceType(controller.image, resourceType))
    return `Unknown resource type ${resourceType}`;
  if (resourceType !== configResourceTypes.BROKER) return null;
  if (resourceName !== '') {
    if (!isNodeId(resourceName)) return `Node id must be an integer, but it is: ${resourceName}`;
    if (Number(resourceName) !== nodeId) {
      return `Unexpected broker id, expected ${nodeId}, but received ${resourceName}`;
    }
  }
  const isListening = changes.some(({ name }) => name.includes('listener'));
  return isListening ? dynamicConfigProblem(config, controller.image, changes) : null;
}

/**
 * Checks whether this broker can run with changed dynamic configs (`DynamicBrokerConfig.validate`). Returns Kafka's
 * error message, or null. Only the broker can check this, because the controller does not know its listeners.
 */
function dynamicConfigProblem(
  config: KafkaConfig,
  image: MetadataImage,
  changes: readonly ConfigChange[],
): string | null {
  const properties = new Map([
    ...config.properties,
    ...brokerConfigOverrides(image, ''),
    ...brokerConfigOverrides(image, config.nodeId),
  ]);
  for (const { name, value } of changes) {
    if (value === null) properties.delete(name);
    else properties.set(name, value);
  }
  try {
    new KafkaConfig(properties);
    return null;
  } catch (error) {
    if (error instanceof ConfigException) return error.message;
    throw error;
  }
}
