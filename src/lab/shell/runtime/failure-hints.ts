import type { Environment } from './environment.ts';
import { installed } from './hints.ts';
import { type HintLanguage, languageOf } from './language-of.ts';

interface FailureHint extends Readonly<Record<HintLanguage, string>> {
  /** For the command line, without the program's directory. */
  readonly line: RegExp;
  /** For the command lines of the machine's processes. */
  readonly while?: RegExp;
  readonly unless?: RegExp;
}

const kafkaRuns = /kafka-server-start|kafka\.Kafka/;

/** Why a tutorial's command fails here: it is for another version, or for a machine without Kafka. The first match counts. */
const hints: readonly FailureHint[] = [
  {
    line: /^(tar|cd|mv) (\S+ )?(?!\/opt\/kafka_2\.13-3\.8\.0)\S*(kafka[_-]\d|(\/opt|\/usr\/local)\S*\/kafka\b)/,
    ...installed,
  },
  {
    line: /^(tar|cd|mv) .*zookeeper-\d/,
    en: 'ZooKeeper is already installed: use zkServer.sh start [FILE] and zkCli.sh.',
    zh: 'ZooKeeper 已经装好，直接用 zkServer.sh start [配置文件] 和 zkCli.sh。',
  },
  {
    line: /^(tar|cd|mv) .*jdk/,
    en: 'Kafka needs no JDK here. Skip this step.',
    zh: '这里的 Kafka 不需要 JDK，可以跳过这一步。',
  },
  {
    line: /^curl .*https:/,
    en: `The lab has neither internet nor TLS. ${installed.en}`,
    zh: `实验环境连不上外网，也不支持 TLS。${installed.zh}`,
  },
  {
    line: /^kafka-.* --(zookeeper|authorizer-properties)\b/,
    en: 'In Kafka 3.8, the tools talk to a broker. Replace the ZooKeeper option with --bootstrap-server localhost:9092.',
    zh: 'Kafka 3.8 的工具直接连 broker。请把 ZooKeeper 参数换成 --bootstrap-server localhost:9092。',
  },
  {
    line: /^kafka-.* --new-consumer/,
    en: 'Kafka 3.8 has no --new-consumer. Leave it out.',
    zh: 'Kafka 3.8 没有 --new-consumer，去掉即可。',
  },
  {
    line: /^kafka-.* kafka\.coordinator\.GroupMetadataManager/,
    en: 'In Kafka 3.8, this class is in the package kafka.coordinator.group.',
    zh: '在 Kafka 3.8 里，这个类位于 kafka.coordinator.group 包。',
  },
  {
    line: /^kafka-storage\.sh format .*--standalone.*config\/server\.properties/,
    en: 'That is the layout of Kafka 4. In Kafka 3.8, the file for KRaft is config/kraft/server.properties.',
    zh: '这是 Kafka 4 的目录结构。在 Kafka 3.8 里，KRaft 的配置文件是 config/kraft/server.properties。',
  },
  {
    line: /^(kafka-server-start\.sh |kafka-storage\.sh format |systemctl (start|restart|status) kafka)/,
    while: kafkaRuns,
    en: 'Kafka is already running on this machine (see jps). Use it, or stop it with kafka-server-stop.sh. Another node needs its own ports and log.dirs.',
    zh: '这台机器上已经有 Kafka 在运行（见 jps）。可以直接用它，或用 kafka-server-stop.sh 停掉。再启动一个节点需要单独的端口和 log.dirs。',
  },
  {
    line: /^zookeeper-shell\.sh (localhost|127\.0\.0\.1):/,
    unless: /zookeeper-server-start|QuorumPeerMain/,
    en: 'No ZooKeeper runs on this machine. A KRaft cluster has none, but the playground also has a setup with ZooKeeper.',
    zh: '这台机器上没有运行 ZooKeeper。KRaft 集群用不到它，练习场里另有带 ZooKeeper 的集群可选。',
  },
];

/** Returns a line of advice for a command that has failed, or ''. */
export async function hintAfterFailure(env: Environment, argv: readonly string[]): Promise<string> {
  const typed = argv
    .join(' ')
    .slice(0, 1000)
    .replace(/^(sudo (-u \S+ )?)?(\S*\/)?/, '');
  const hint = hints.find(({ line }) => line.test(typed));
  if (hint === undefined) return '';
  const running = (await env.host.processes.list())
    .map(({ command }) => command.join(' '))
    .join('\n');
  return hint.while?.test(running) === false || hint.unless?.test(running)
    ? ''
    : `${hint[languageOf(env)]}\n`;
}
