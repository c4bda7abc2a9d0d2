import type { Logger } from '../../../base/logger.ts';
import type { ClientProperties } from './client-config.ts';
import type { ClientPorts } from './client-ports.ts';
import { type ClientKind, settingNames } from './setting-names.ts';

/** Kafka's own values for `partitioner.class`. */
export const partitionerClasses = {
  roundRobin: 'org.apache.kafka.clients.producer.RoundRobinPartitioner',
  sticky: 'org.apache.kafka.clients.producer.UniformStickyPartitioner',
  byKey: 'org.apache.kafka.clients.producer.internals.DefaultPartitioner',
} as const;

/** The Java class that logs about each kind's settings. */
export const configClasses: Readonly<Record<ClientKind, string>> = {
  producer: 'org.apache.kafka.clients.producer.ProducerConfig',
  consumer: 'org.apache.kafka.clients.consumer.ConsumerConfig',
  admin: 'org.apache.kafka.clients.admin.AdminClientConfig',
};

const noClasses = 'Java classes cannot be loaded';

/** Settings that Kafka's clients use but ours ignore. `harmless` matches values that ask for what we do. */
const unused: readonly (readonly [names: RegExp, reason: string, harmless?: RegExp])[] = [
  [/^(send|receive)\.buffer\.bytes$/, 'the host sizes socket buffers', /^-1$/],
  [/^connections\.max\.idle\.ms$/, 'the client does not close idle connections', /^-1$/],
  [/^client\.dns\.lookup$/, 'the host resolves names', /^use_all_dns_ips$/],
  [/^socket\.connection\.setup\.timeout\.max\.ms$/, 'the timeout for connecting does not grow'],
  [/^metadata\.max\.idle\.ms$/, 'the producer caches the metadata of all its topics'],
  [/^metadata\.recovery\.strategy$/, 'the client has one way to find brokers again', /^none$/],
  [/^bootstrap\.controllers$/, 'use the option --bootstrap-controller'],
  [/^(key|value)\.(de)?serializer$/, 'the client passes bytes unchanged', /\.ByteArray\w+$/],
  [/^(interceptor\.classes|security\.providers)$/, noClasses],
  [
    /^partitioner\.class$/,
    noClasses,
    new RegExp(`^(${Object.values(partitionerClasses).join('|')})$`),
  ],
  [/^partitioner\.availability\.timeout\.ms$/, 'slow brokers are not left out', /^0$/],
  [/^compression\.\w+\.level$/, 'the compression level is fixed'],
  [/^(auto\.include\.jmx|enable\.metrics|metric\.)/, 'there are no metrics reporters', /^false$/],
  [/^metrics\./, 'the metrics and their windows are fixed'],
  [/^internal\./, 'this setting is internal to Kafka'],
  [/^sasl\..*\.class$/, noClasses, /^org\.apache\.kafka\..*\.OAuthBearerLoginCallbackHandler$/],
  [/^sasl\.kerberos\./, 'Kerberos is not supported'],
  [/^sasl\.login\.refresh\./, 'a token is replaced after 80 % of its lifetime'],
  [/^sasl\.oauthbearer\.(clock|expected|jwks|\w+\.claim)\./, 'only the broker validates tokens'],
  [
    /^ssl\.(cipher|enabled|engine|keymanager|protocol|provider|secure|trustmanager)\b/,
    'the host’s TLS negotiates version 1.2 or 1.3 and the cipher',
  ],
];

/** Returns a warning for each setting that Kafka's client of this kind uses but ours ignores. */
export function unusedSettingWarnings(
  kind: ClientKind,
  properties: ClientProperties,
): readonly string[] {
  return Object.entries(properties).flatMap(([name, text]) => {
    const value = String(text).trim();
    if (value === '' || !settingNames[kind].includes(name)) return [];
    const [, reason, harmless] = unused.find(([names]) => names.test(name)) ?? [];
    if (reason === undefined || harmless?.test(value) === true) return [];
    return [`${name} has no effect: ${reason}.`];
  });
}

/** Kafka Streams creates many clients from one configuration. Each warning is logged once. */
const logged = new WeakMap<Logger, Set<string>>();

export function warnOfUnusedSettings(
  { logger }: ClientPorts,
  kind: ClientKind,
  properties: ClientProperties,
): void {
  if (logger === undefined) return;
  const earlier = logged.get(logger) ?? new Set();
  logged.set(logger, earlier);
  for (const warning of unusedSettingWarnings(kind, properties)) {
    if (!earlier.has(warning)) logger.log('WARN', configClasses[kind], warning);
    earlier.add(warning);
  }
}
