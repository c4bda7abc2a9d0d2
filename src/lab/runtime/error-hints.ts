import { aliasOffer } from '../../base/unknown-host.ts';

interface ErrorHint {
  /** Its groups fill `$1` and `$2` in the texts. */
  readonly error: RegExp;
  readonly en: string;
  readonly zh: string;
}

/** What to do about the errors that readers of tutorials meet. The first match counts. */
const hints: readonly ErrorHint[] = [
  {
    error: /\b(zookeeper|authorizer-properties) is not a recognized option/,
    en: 'In Kafka 3.8, the tools talk to a broker. Replace --$1 and its value with --bootstrap-server localhost:9092.',
    zh: 'Kafka 3.8 的工具直接连 broker。请把 --$1 和它的值换成 --bootstrap-server localhost:9092。',
  },
  {
    error: /\bbroker-list is not a recognized option/,
    en: 'Replace --broker-list with --bootstrap-server.',
    zh: '请把 --broker-list 换成 --bootstrap-server。',
  },
  {
    error: /\bnew-consumer is not a recognized option/,
    en: 'Kafka 3.8 has no --new-consumer. Leave it out.',
    zh: 'Kafka 3.8 没有 --new-consumer，去掉即可。',
  },
  {
    error: /\b((?:formatter|reader)-property) is not a recognized option/,
    en: '--$1 is from Kafka 4.2. In Kafka 3.8, write --property.',
    zh: '--$1 是 Kafka 4.2 的写法。在 Kafka 3.8 里请写 --property。',
  },
  {
    error:
      /\bcommand-(?:property|config) is not a recognized option.*?--(consumer|producer)-property/s,
    en: 'That option is from Kafka 4.2. In Kafka 3.8, write --$1-property or --$1.config.',
    zh: '这是 Kafka 4.2 的参数。在 Kafka 3.8 里请写 --$1-property 或 --$1.config。',
  },
  {
    error: /producer-performance.*unrecognized arguments: '--(?:bootstrap-server|command-)/s,
    en: 'That option is from Kafka 4.2. In Kafka 3.8, write --producer-props bootstrap.servers=HOST:PORT KEY=VALUE.',
    zh: '这是 Kafka 4.2 的参数。在 Kafka 3.8 里请写 --producer-props bootstrap.servers=主机:端口 键=值。',
  },
  {
    error: /kafka\.coordinator\.GroupMetadataManager/,
    en: 'In Kafka 3.8, this class is in the package kafka.coordinator.group.',
    zh: '在 Kafka 3.8 里，这个类位于 kafka.coordinator.group 包。',
  },
  {
    error: /appears to be for a legacy cluster/,
    en: 'This file is for ZooKeeper mode. In Kafka 3.8, the file for KRaft is config/kraft/server.properties. For Kafka 4’s layout, run tar -xzf kafka_2.13-4.1.0.tgz.',
    zh: '这是 ZooKeeper 模式的配置。在 Kafka 3.8 里，KRaft 的配置文件是 config/kraft/server.properties。想用 Kafka 4 的目录结构，请运行 tar -xzf kafka_2.13-4.1.0.tgz。',
  },
  {
    error: /Unable to initialize REST server: Address already in use/,
    en: 'A Connect worker is already running on this machine (see jps). Use it, or stop it with Ctrl-C or kill PID.',
    zh: '本机已经有一个 Connect worker 在运行（见 jps）。可以直接用它，或用 Ctrl-C、kill 进程号 停掉。',
  },
  {
    error: /NoSuchFileException: (\S*)\/zoo\.cfg/,
    en: 'Create the file first: cp $1/zoo_sample.cfg $1/zoo.cfg',
    zh: '请先创建配置文件：cp $1/zoo_sample.cfg $1/zoo.cfg',
  },
  {
    error: /NoSuchFileException: ([^/\s]\S*)/,
    en: 'There is no $1 in the current directory (see pwd). Change to the directory that the guide is in, or give the whole path.',
    zh: '当前目录（见 pwd）下没有 $1。请先进入教程所在的目录，或者写完整路径。',
  },
  {
    error: /'((?:advertised\.)?(?:port|host\.name))' was supplied but.*Address already in use/s,
    en: 'Kafka 3 ignores the setting $1. Give each broker its own port with a line such as listeners=PLAINTEXT://:9093.',
    zh: 'Kafka 3 不再使用 $1 这项配置。请用 listeners=PLAINTEXT://:9093 这样的配置给每个 broker 指定自己的端口。',
  },
  {
    error: /QuorumPeerMain.*BindException: (?:Name or service not known|Cannot assign)/s,
    en: 'The host in this server’s line server.N is not this machine. Assign each host of those lines to its machine: lab alias worker1 HOST',
    zh: '本机那一行 server.N 里的主机不是这台机器。请把这些行里的主机分配给各自的机器：lab alias worker1 主机',
  },
  {
    error: /Address already in use|Failed to acquire lock on file/,
    en: 'A server is already running with this port or directory (see jps). Use it, or stop it with kafka-server-stop.sh or zookeeper-server-stop.sh. A second server needs its own ports and directories.',
    zh: '已经有服务在使用这个端口或目录（见 jps）。可以直接用它，或用 kafka-server-stop.sh、zookeeper-server-stop.sh 停掉。再启动一个服务需要单独的端口和目录。',
  },
  {
    error: /(?:Invalid cluster\.id in:|Stored node id .*? in) (\S+)\/meta\.properties/,
    en: '$1 belongs to another cluster or node. Set log.dirs to a new directory. Or stop the old node and delete its data: rm -r $1',
    zh: '$1 属于另一个集群或节点。请把 log.dirs 改成新目录，或者停掉旧节点并删除它的数据：rm -r $1',
  },
  {
    error: /No readable meta\.properties/,
    en: 'Format the log directory first: kafka-storage.sh format -t CLUSTER_ID -c FILE. All nodes need the same id: generate it once with kafka-storage.sh random-uuid, or read it in another node’s meta.properties.',
    zh: '请先格式化日志目录：kafka-storage.sh format -t 集群ID -c 配置文件。所有节点要用同一个 ID，用 kafka-storage.sh random-uuid 生成一次，或者从其他节点的 meta.properties 里读取。',
  },
  {
    error: /KeeperErrorCode = NodeExists/,
    en: 'Another broker has this broker.id. Each broker needs its own. If you have just killed this broker, wait 18 seconds for its session to expire.',
    zh: '已经有 broker 在用这个 broker.id，每个 broker 的 ID 必须不同。如果刚刚强行结束了这个 broker，请等 18 秒，让它的会话过期。',
  },
  {
    error: /already registered by broker/,
    en: 'The file was probably copied from that broker. Put this machine’s own name into advertised.listeners.',
    zh: '配置文件可能是从那个 broker 复制来的。请把 advertised.listeners 改成本机的名字。',
  },
  {
    error: /only \d+ broker\(s\) are registered|larger than available brokers/,
    en: 'Each replica needs a broker of its own, so ask for fewer or start more brokers. If one that runs is missing, its logs/server.log says why: often a copied file whose node.id or broker.id was not changed.',
    zh: '每个副本都要放在不同的 broker 上，请减少副本数，或再启动几个 broker。如果某个 broker 在运行却没有加入，它的 logs/server.log 写明了原因，多半是复制配置后没有修改 node.id 或 broker.id。',
  },
  {
    error: /ERROR Error when sending.*NotLeaderOrFollowerException/s,
    en: 'The records keep reaching the wrong broker. Each broker must advertise its own machine, not localhost or another broker’s address. Compare them: kafka-broker-api-versions.sh --bootstrap-server HOST:9092 | grep id:',
    zh: '记录总是被发到错误的 broker。每个 broker 的 advertised.listeners 都必须指向它自己的机器，不能是 localhost 或别的 broker 的地址。可以这样对比：kafka-broker-api-versions.sh --bootstrap-server 主机:9092 | grep id:',
  },
  {
    error: /myid file is missing/,
    en: 'Write this server’s number, the N of its line server.N, into the file myid in dataDir.',
    zh: '请把本机的编号（server.N 里的 N）写入 dataDir 下的 myid 文件。',
  },
  {
    error: /while in state: CONNECTING|KeeperErrorCode = ConnectionLoss/,
    en: 'No ZooKeeper responds at this address. Start it first; an ensemble needs most of its servers. If the address is a tutorial’s own, assign it to a machine: lab alias worker1 HOST',
    zh: '这个地址上没有 ZooKeeper 响应。请先启动它；集群需要过半的节点在运行。如果这是教程里的地址，请把它分配给一台机器：lab alias worker1 主机',
  },
];

const foreignHost = /failed to bind to ([\w.-]+):\d+: (?:Cannot assign|Unresolved)/;

/** Returns a line of advice for the output of a Kafka or ZooKeeper program that has failed, or ''. */
export function hintForError(
  output: string,
  env: Readonly<Record<string, string | undefined>>,
): string {
  const [, host] = foreignHost.exec(output) ?? [];
  if (host !== undefined) {
    const offer = aliasOffer(host, env, true).trim();
    return offer === '' ? '' : `${offer}\n`;
  }
  for (const hint of hints) {
    const groups = hint.error.exec(output);
    if (groups === null) continue;
    const text = hint[env['LANGUAGE']?.startsWith('zh') ? 'zh' : 'en'];
    return `${text.replace(/\$(\d)/g, (_, group) => groups[Number(group)] ?? '')}\n`;
  }
  return '';
}
