import type { ConfigEntry } from '../../kafka/client/admin/admin-types.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { ClientError } from '../../kafka/client/connection/client-errors.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import type { ClusterAdmin } from './cluster-admin.ts';

export interface ShownConfig {
  readonly name: string;
  /** Null if it is not set, or is secret. */
  readonly value: string | null;
  readonly isSensitive: boolean;
  readonly source: ConfigEntry['source'];
  /** What a topic has without a value of its own. Undefined if the brokers do not tell. */
  readonly defaultValue?: string | undefined;
}

type Named = Pick<ConfigEntry, 'name' | 'value'>;

/** Kafka does not list the broker's settings in other units as synonyms. */
const brokerNames: Readonly<Record<string, readonly string[]>> = {
  'retention.ms': ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
  'segment.ms': ['log.roll.ms', 'log.roll.hours'],
};

/** Rejects with a ClientError. */
export async function brokerConfigs(
  { admin }: ClusterAdmin,
  id: number,
): Promise<readonly ShownConfig[]> {
  const [entries = []] = await new ConfigAdmin(admin).describe([{ type: 'broker', name: `${id}` }]);
  return entries.map(shown);
}

/** Returns a topic's settings with their defaults. Rejects with a ClientError. */
export async function topicConfigs(
  cluster: ClusterAdmin,
  topic: string,
): Promise<readonly ShownConfig[]> {
  const entries = await cluster.configs(topic);
  const isOwn = ({ source }: Pick<ConfigEntry, 'source'>) => source === 'DYNAMIC_TOPIC_CONFIG';
  const needsBroker = entries.some((entry) => isOwn(entry) && entry.name in brokerNames);
  const ofBroker = needsBroker ? await anyBrokerConfigs(cluster) : [];
  return entries.map((entry) => {
    const inherited: readonly Named[] = [
      ...[entry, ...entry.synonyms].filter((each) => !isOwn(each)),
      ...(brokerNames[entry.name] ?? []).flatMap((name) =>
        ofBroker.filter((each) => each.name === name),
      ),
    ];
    const found = inherited.find(({ value }) => value !== null && !entry.isSensitive);
    return { ...shown(entry), defaultValue: found && inTopicUnit(found) };
  });
}

/** Returns none if the account may not read them. */
async function anyBrokerConfigs(cluster: ClusterAdmin): Promise<readonly Named[]> {
  try {
    const [broker] = await cluster.admin.brokers();
    return broker === undefined ? [] : await brokerConfigs(cluster, broker.id);
  } catch (error) {
    if (error instanceof ClientError) return [];
    throw error;
  }
}

function inTopicUnit({ name, value }: Named): string {
  if (!/\.(hours|minutes)$/.test(name)) return String(value);
  return String(Math.max(-1, Number(value) * (name.endsWith('hours') ? 3_600_000 : 60_000)));
}

function shown({ name, value, isSensitive, source }: ConfigEntry): ShownConfig {
  const safe = value?.replace(/https?:\S+/g, withoutSecrets) ?? null;
  return { name, value: isSensitive ? null : safe, isSensitive, source };
}
