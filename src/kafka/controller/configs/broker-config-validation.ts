import { parseConfigValue } from '../../settings/config-definition.ts';
import { similarSetting } from '../../settings/similar-setting.ts';
import { type ApiError, apiError, type ControllerContext } from '../controller-context.ts';
import { brokerConfigOverrides } from '../image/metadata-image.ts';
import { brokerConfigs } from '../schemas/broker-configs.ts';
import {
  isDynamicProtection,
  isStaticProtection,
  splitListenerConfig,
  storeConfigs,
} from './listener-configs.ts';

/** Thread pools that can at most double or halve their size in one change (`DynamicThreadPool`). */
export const threadPools: ReadonlySet<string> = new Set([
  'background.threads',
  'num.io.threads',
  'num.network.threads',
  'num.recovery.threads.per.data.dir',
  'num.replica.fetchers',
]);

const listenerPrefix = /^listener\.name\.[^.]*\.(.*)$/;

/**
 * Validates dynamic broker configs (`DynamicBrokerConfig.validate`). Returns Kafka's error, or undefined.
 * `resourceName` is a broker id, or '' for the cluster-wide default.
 */
export function validateBrokerConfigs(
  ctx: ControllerContext,
  resourceName: string,
  changed: ReadonlyMap<string, string>,
): ApiError | undefined {
  const fixed = [...changed.keys()].filter((name) => modeOf(name) === 'read-only');
  if (fixed.length > 0) {
    return refuse(`Cannot update these configs dynamically: ${formatSet(fixed)}`);
  }
  const perBroker = [...changed.keys()].filter((name) => modeOf(name) === 'per-broker');
  if (resourceName === '' && perBroker.length > 0) {
    return refuse(
      `Cannot update these configs at default cluster level, broker id must be specified: ${formatSet(perBroker)}`,
    );
  }
  for (const [name, text] of changed) {
    const problem = valueProblem(name, text);
    if (problem !== undefined) return refuse(problem);
  }
  return unenforcedProtections(ctx, resourceName, changed);
}

/** Refuses a protection that no broker would apply. AlterConfigs may repeat one that is already stored. */
function unenforcedProtections(
  { image }: ControllerContext,
  resourceName: string,
  changed: ReadonlyMap<string, string>,
): ApiError | undefined {
  const stored = brokerConfigOverrides(image, resourceName === '' ? '' : Number(resourceName));
  const names = [...changed.keys()].filter(
    (name) => isStaticProtection(name) && stored.get(name) !== changed.get(name),
  );
  if (names.length === 0) return undefined;
  const known = [...brokerConfigs.keys()];
  for (const { prefix, name } of names.map(splitListenerConfig)) {
    const meant = known.includes(name) ? undefined : similarSetting(name, known);
    if (meant !== undefined)
      return refuse(`${prefix}${name} isn't a known config. Did you mean '${prefix}${meant}'?`);
  }
  return refuse(
    names.every((name) => storeConfigs.includes(name))
      ? `These security configs can be dynamically updated only per-listener using the listener prefix: ${formatSet(names)}`
      : `A running broker cannot enforce ${names.join(', ')}. It can change connection limits, and the stores under listener.name.<listener in lower case>. For other protections, edit server.properties and restart it.`,
  );
}

/** Returns undefined for unknown names. They are allowed, because plugins have configs of their own. */
function modeOf(name: string): string | undefined {
  const [, unprefixed] = listenerPrefix.exec(name) ?? [];
  return brokerConfigs.get(unprefixed ?? name)?.updateMode;
}

function valueProblem(name: string, text: string): string | undefined {
  const definition = brokerConfigs.get(
    isDynamicProtection(name) ? splitListenerConfig(name).name : name,
  );
  if (definition === undefined) return undefined;
  const parsed = parseConfigValue(definition, text);
  if (parsed.kind === 'invalid') return parsed.message;
  return Number(parsed.value) <= 0 ? threadProblem(name, Number(parsed.value), 1) : undefined;
}

/** Only a broker knows its `current` value, which may come from its own file. */
export function threadProblem(name: string, value: number, current: number): string | undefined {
  if (!threadPools.has(name)) return undefined;
  const limit = threadLimit(value, current);
  if (limit === undefined) return undefined;
  return `Invalid value org.apache.kafka.common.config.ConfigException: Dynamic thread count update validation failed for ${name}=${value}, ${limit} for configuration Invalid dynamic configuration`;
}

function threadLimit(value: number, current: number): string | undefined {
  if (value === current) return undefined;
  if (value <= 0) return 'value should be at least 1';
  if (value < Math.floor(current / 2))
    return `value should be at least half the current value ${current}`;
  return current * 2 < value
    ? `value should not be greater than double the current value ${current}`
    : undefined;
}

function formatSet(names: readonly string[]): string {
  return `Set(${names.join(', ')})`;
}

function refuse(message: string): ApiError {
  return apiError('INVALID_REQUEST', message);
}
