import { assert } from '../../../base/assert.ts';
import { aliasOffer } from '../../../base/unknown-host.ts';
import { sshHostVariable } from '../../shell/as-advice.ts';

interface ErrorHint {
  /** Set if the site's page of errors shows this advice too. */
  readonly id?: string;
  /** Its groups fill `$1` and `$2` in the texts. */
  readonly error: RegExp;
  /** `{ssh}` stands before each command that changes the `{machine}`, so that it can be typed as it is shown. */
  readonly en: string;
  readonly zh: string;
}

/** What to do about the errors that readers of tutorials meet. The first match counts. */
const hints: readonly ErrorHint[] = [
  {
    id: 'zookeeper-option',
    error: /\b(zookeeper|authorizer-properties) is not a recognized option/,
    en: 'In Kafka 3.8, the tools talk to a broker. Replace --$1 and its value with --bootstrap-server HOST:PORT, from the broker’s listeners. The default port is 9092.',
    zh: 'Kafka 3.8 的工具直接连 broker。请把 --$1 和它的值换成 --bootstrap-server 主机:端口，地址见 broker 的 listeners，默认端口是 9092。',
  },
  {
    // kafka-acls.sh has the same message, with its options after it.
    error: /it does not write to ZooKeeper(?!\s+Option)|brokers with a --zookeeper argument/,
    en: 'Write --bootstrap-server HOST:PORT, from the listeners of a running broker, instead of --zookeeper. With SASL, add --command-config FILE, with a super user’s login in it.',
    zh: '请写 --bootstrap-server 主机:端口（见运行中的 broker 的 listeners），不要用 --zookeeper。启用了 SASL 时再加上 --command-config 文件，里面写超级用户的登录配置。',
  },
  {
    error: /credential cannot be altered twice/,
    en: 'A broker changes one SCRAM mechanism of a user at a time. Run the command once for SCRAM-SHA-256, and once for SCRAM-SHA-512.',
    zh: 'broker 一次只能修改一个用户的一种 SCRAM 机制。请把 SCRAM-SHA-256 和 SCRAM-SHA-512 分成两条命令。',
  },
  {
    error: /KeeperErrorCode = SessionClosedRequireAuth/,
    en: 'This ZooKeeper requires a login. Put username and password into the section Client of a JAAS file, and export KAFKA_OPTS=-Djava.security.auth.login.config=FILE.',
    zh: '这个 ZooKeeper 要求登录。请在 JAAS 文件的 Client 段写上 username 和 password，再执行 export KAFKA_OPTS=-Djava.security.auth.login.config=文件。',
  },
  {
    error: /it does not write to ZooKeeper|Only one of --bootstrap-server or --authorizer/,
    en: 'Replace --authorizer and --authorizer-properties, which Kafka 4 has removed, with --bootstrap-server HOST:9092. With SASL, add --command-config FILE, with a super user’s security.protocol, sasl.mechanism and sasl.jaas.config in it.',
    zh: '请把 --authorizer 和 --authorizer-properties（Kafka 4 已移除）换成 --bootstrap-server 主机:9092。启用了 SASL 时再加上 --command-config 文件，里面写超级用户的 security.protocol、sasl.mechanism 和 sasl.jaas.config。',
  },
  {
    error: /authorizer\.class\.name: this broker only has (\S+)/,
    en: 'Write authorizer.class.name=$1. In the lab, it also works with ZooKeeper.',
    zh: '请改成 authorizer.class.name=$1。在实验环境里，它也能用于 ZooKeeper 模式。',
  },
  {
    error: /Version (?:3\.9|4\.)\S* is not a valid version/,
    en: 'The lab’s newest metadata version is 3.8. Leave out --release-version.',
    zh: '实验环境最新的元数据版本是 3.8，请去掉 --release-version。',
  },
  {
    error: /CONSUMER_GROUP_HEARTBEAT|ConsumerGroupHeartbeat|support the new CONSUMER group/,
    en: 'In Kafka 3.8, group.protocol=consumer needs brokers in KRaft mode with group.coordinator.rebalance.protocols=classic,consumer. Add that line, and restart them.',
    zh: '在 Kafka 3.8 里，group.protocol=consumer 要求 broker 使用 KRaft 模式，并配置 group.coordinator.rebalance.protocols=classic,consumer。请加上这一行再重启。',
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
    error: /(?<![\w.-])([\w.-]+) is not a recognized option/,
    en: 'This tool follows Kafka 3.8, and has no option $1. --help lists its options.',
    zh: '这个工具对应 Kafka 3.8，没有 $1 这个参数。--help 会列出所有参数。',
  },
  {
    error: /^(.+)\nOption +Description/m,
    en: 'The error is above the list of options: $1',
    zh: '错误信息在参数列表的上方：$1',
  },
  {
    error: /kafka\.coordinator\.GroupMetadataManager/,
    en: 'In Kafka 3.8, this class is in the package kafka.coordinator.group.',
    zh: '在 Kafka 3.8 里，这个类位于 kafka.coordinator.group 包。',
  },
  {
    error: /appears to be for a legacy cluster/,
    en: 'This file is for ZooKeeper mode. In Kafka 3.8, the file for KRaft is config/kraft/server.properties. For Kafka 4’s layout, run tar -xzf kafka_2.13-4.4.0.tgz.',
    zh: '这是 ZooKeeper 模式的配置。在 Kafka 3.8 里，KRaft 的配置文件是 config/kraft/server.properties。想用 Kafka 4 的目录结构，请运行 tar -xzf kafka_2.13-4.4.0.tgz。',
  },
  {
    error: /Unable to initialize REST server: Address already in use/,
    en: 'A Connect worker is already running on this machine (see jps). Use it, or stop it with Ctrl-C or kill PID.',
    zh: '本机已经有一个 Connect worker 在运行（见 jps）。可以直接用它，或用 Ctrl-C、kill 进程号 停掉。',
  },
  {
    error: /NoSuchFileException: (\S*)\/zoo\.cfg/,
    en: 'Create the file first: {ssh}cp $1/zoo_sample.cfg $1/zoo.cfg',
    zh: '请先创建配置文件：{ssh}cp $1/zoo_sample.cfg $1/zoo.cfg',
  },
  {
    error: /NoSuchFileException: (\S*config)\/kraft\/(\S+)/,
    en: 'Check the current directory (see pwd). Kafka 4 has no config/kraft/: its file is $1/$2.',
    zh: '请检查当前目录（见 pwd）。Kafka 4 没有 config/kraft/，对应的文件是 $1/$2。',
  },
  {
    error: /NoSuchFileException: (?!Not a |Is a |No space )([^/\s]\S*)/,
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
    id: 'directory-locked',
    error: /Failed to acquire lock on file \.lock in (\S+)\. /,
    en: 'Another broker uses $1 (see jps). Use that broker, or stop it with {ssh}kafka-server-stop.sh. A second one needs its own log.dirs, which overrides log.dir.',
    zh: '已经有 broker 在使用 $1（见 jps）。可以直接用它，或用 {ssh}kafka-server-stop.sh 停掉。再启动一个需要单独的 log.dirs，它的优先级高于 log.dir。',
  },
  {
    id: 'address-in-use',
    error: /Address already in use/,
    en: 'A server is already running with this port or directory (see jps). Use it, or stop it with {ssh}kafka-server-stop.sh or {ssh}zookeeper-server-stop.sh. A second server needs its own ports and directories.',
    zh: '已经有服务在使用这个端口或目录（见 jps）。可以直接用它，或用 {ssh}kafka-server-stop.sh、{ssh}zookeeper-server-stop.sh 停掉。再启动一个服务需要单独的端口和目录。',
  },
  {
    id: 'wrong-node-id',
    error: /Stored node id (\d+) .*? in (\S+)\/meta\.properties/,
    en: 'Set node.id (with ZooKeeper, broker.id) back to the stored id $1, which keeps all data. A second node needs its own log.dirs. Only to start over, stop the old node and delete its directory on {machine}, which loses every record that has no replica elsewhere: {ssh}rm -r $2',
    zh: '把 node.id（ZooKeeper 模式下是 broker.id）改回目录里记录的 $1，数据就都还在。第二个节点需要单独的 log.dirs。只有想从头再来时，才停掉旧节点并删除它在 {machine} 上的目录，别处没有副本的消息会全部丢失：{ssh}rm -r $2',
  },
  {
    id: 'wrong-cluster-id',
    error: /Invalid cluster\.id in: (\S+)\/meta\.properties.*? but read ([\w-]*)/,
    en: '$1 is already formatted, for the cluster $2. To keep its data, start the node without formatting it again, and check log.dirs and any zookeeper.connect. A new cluster needs a new log.dirs. Only to start over, stop the old node and delete its directory on {machine}, which loses every record that has no replica elsewhere: {ssh}rm -r $1',
    zh: '$1 已经格式化过，属于集群 $2。要保留数据，请直接启动，不要再次格式化，并检查 log.dirs 和 zookeeper.connect（如果有）。新集群需要新的 log.dirs。只有想从头再来时，才停掉旧节点并删除它在 {machine} 上的目录，别处没有副本的消息会全部丢失：{ssh}rm -r $1',
  },
  {
    id: 'not-formatted',
    error: /No readable meta\.properties/,
    en: 'If this node has run before, check that log.dirs names its data, because a newly formatted node starts empty. Format the log directory of a new node: {ssh}kafka-storage.sh format -t CLUSTER_ID -c FILE. All nodes need the same id: generate it once with kafka-storage.sh random-uuid, or read it in another node’s meta.properties.',
    zh: '如果这个节点以前运行过，请先确认 log.dirs 指向原来的数据，因为新格式化的节点是空的。新节点请先格式化日志目录：{ssh}kafka-storage.sh format -t 集群ID -c 配置文件。所有节点要用同一个 ID，用 kafka-storage.sh random-uuid 生成一次，或者从其他节点的 meta.properties 里读取。',
  },
  {
    id: 'node-exists',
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
    id: 'replication-factor',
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
    id: 'no-jaas-entry',
    error: /Could not find a 'Kafka(?:Server|Client)'/,
    en: 'Set sasl.jaas.config in the client’s properties. Or name a JAAS file before you start the program: export KAFKA_OPTS=-Djava.security.auth.login.config=FILE. A broker reads its section KafkaServer, and a client KafkaClient.',
    zh: '请在客户端的配置里设置 sasl.jaas.config，或者在启动前指定 JAAS 文件：export KAFKA_OPTS=-Djava.security.auth.login.config=文件。broker 读取其中的 KafkaServer 段，客户端读取 KafkaClient 段。',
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

const efakHints: readonly ErrorHint[] = [
  {
    error: /no MySQL server can be reached/,
    en: 'The lab has no MySQL. In conf/system-config.properties, write efak.url=jdbc:sqlite:db/ke.db and efak.driver=org.sqlite.JDBC.',
    zh: '实验环境没有 MySQL。请在 conf/system-config.properties 里改成 efak.url=jdbc:sqlite:db/ke.db 和 efak.driver=org.sqlite.JDBC。',
  },
];

/** Returns a hint for a reader without a terminal. `values` stand for `$1` and `$2`. */
export function adviceOn(
  id: string,
  ...values: readonly string[]
): Readonly<Record<'id' | 'en' | 'zh', string>> {
  const hint = hints.find((each) => each.id === id);
  assert(hint !== undefined, `there is a hint ${id}`);
  const fill = (text: string, machine: string): string =>
    text
      .replaceAll('{ssh}', '')
      .replace('{machine}', machine)
      .replace(/\$(\d)/g, (_, group) => values[Number(group) - 1] ?? '');
  return {
    id,
    en: fill(hint.en, 'that machine'),
    zh: fill(hint.zh.replace(' {machine} ', '{machine}'), '那台机器'),
  };
}

const foreignHost = /failed to bind to ([\w.-]+):\d+: (?:Cannot assign|Unresolved)/;

/** Returns a line of advice for the output of a program that has failed, or ''. */
export function hintForError(
  output: string,
  env: Readonly<Record<string, string | undefined>>,
  program = '',
): string {
  const [, host] = foreignHost.exec(output) ?? [];
  if (host !== undefined) {
    const offer = aliasOffer(host, env, true).trim();
    return offer === '' ? '' : `${offer}\n`;
  }
  const ssh = env[sshHostVariable] ? `ssh ${env[sshHostVariable]} ` : '';
  for (const hint of program === 'ke.sh' ? efakHints : hints) {
    const groups = hint.error.exec(output);
    if (groups === null) continue;
    const text = hint[env['LANGUAGE']?.startsWith('zh') ? 'zh' : 'en']
      .replaceAll('{ssh}', ssh)
      .replace('{machine}', env['HOSTNAME'] ?? 'localhost');
    return `${text.replace(/\$(\d)/g, (_, group) => groups[Number(group)] ?? '')}\n`;
  }
  return '';
}
