import { nearestName } from '../../../base/nearest-name.ts';
import type { HintLanguage } from './language-of.ts';

const installed = {
  en: 'For a path such as bin/…, change to your Kafka’s directory first. The lab’s own is $KAFKA_HOME.',
  zh: '要用 bin/… 这样的路径，请先进入你的 Kafka 目录。实验环境自带的在 $KAFKA_HOME。',
};

const noZooKeeper = {
  en: ' Kafka 4 has removed ZooKeeper and its scripts.',
  zh: 'Kafka 4 已移除 ZooKeeper 及其脚本。',
};

const startBroker =
  'f=$KAFKA_HOME/config/kraft/server.properties; [ -d /tmp/kraft-combined-logs ] || kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c $f; kafka-server-start.sh -daemon $f';
const listTopics = 'kafka-topics.sh --bootstrap-server localhost:9092 --list';

const docker = {
  en: `The lab has no Docker. Unless jps shows a Kafka already, start one:
  ${startBroker}
In the guide’s commands, leave out docker exec, the container and the tool’s directory. End the tool’s name in .sh, and use localhost:9092 for every broker address:
  ${listTopics}
KAFKA_NUM_PARTITIONS=3 in Compose is num.partitions=3 in $f. Skip the listeners and ZooKeeper. For more than one replica, choose three brokers in the playground.`,
  zh: `实验环境没有 Docker。如果 jps 里还没有 Kafka，请先启动一个：
  ${startBroker}
教程里的命令要去掉 docker exec、容器名和工具所在的目录，工具名以 .sh 结尾，broker 地址一律写 localhost:9092：
  ${listTopics}
Compose 里的 KAFKA_NUM_PARTITIONS=3 对应 $f 里的 num.partitions=3，监听器和 ZooKeeper 的配置可以跳过。需要多个副本时，请在练习场里选择三节点的集群。`,
};

const insteadOfDocker = new Map([
  ['ps', 'jps'],
  ['logs', 'tail $KAFKA_HOME/logs/server.log'],
  ['down', 'kafka-server-stop.sh'],
  ['stop', 'kafka-server-stop.sh'],
  ['rm', 'kafka-server-stop.sh'],
  ['restart', 'lab stop $HOSTNAME; lab start $HOSTNAME'],
]);

function dockerHint(args: readonly string[]): Readonly<Record<HintLanguage, string>> {
  const verb = args.find((word) => /^(exec|run|up)$/.test(word) || insteadOfDocker.has(word));
  const command = insteadOfDocker.get(verb ?? '');
  if (command === undefined) return docker;
  return {
    en: `The lab has no Docker. Instead, run: ${command}`,
    zh: `实验环境没有 Docker。请改用：${command}`,
  };
}

export const noSetup = {
  en: 'The lab’s disks and system need no setup. Skip this step.',
  zh: '实验机器的磁盘和系统不需要配置，可以跳过这一步。',
};

export const viaBridge = {
  en: 'on your own computer: choose Options > Connect local programs.',
  zh: '在你自己的电脑上运行，再通过“选项 > 连接本机程序”连到实验。',
};

/** What to use instead of tools that the lab does not have. */
const hints: readonly (Readonly<Record<HintLanguage, string>> & { readonly tools: RegExp })[] = [
  {
    tools: /^(kcat|kafkacat)$/,
    en: `Use kafka-console-consumer.sh and kafka-console-producer.sh. Or run kcat ${viaBridge.en}`,
    zh: `请改用 kafka-console-consumer.sh 和 kafka-console-producer.sh。kcat 可以${viaBridge.zh}`,
  },
  {
    tools: /^(javac|mvnw?|gradlew?)$/,
    en: `The lab needs no build. Run the source file, as in: java MyProducer.java. Run a program with other libraries ${viaBridge.en}`,
    zh: `实验环境不用构建，直接运行源文件即可，例如：java MyProducer.java。用到其他库的程序请${viaBridge.zh}`,
  },
  {
    tools: /^(brew|snap|rpm|dpkg|add-apt-repository|amazon-linux-extras)$/,
    en: 'The lab has no packages, and needs no Java. Kafka is in $KAFKA_HOME, and wget downloads its archive.',
    zh: '实验环境没有软件包，也不需要 Java。Kafka 在 $KAFKA_HOME，也可以用 wget 下载它的压缩包。',
  },
  {
    tools: /^(kubectl|helm|minikube)$/,
    en: 'The lab has no Kubernetes. Choose a running cluster in the playground. Of kubectl exec, run only the part after --, with worker1:9092 as the address.',
    zh: '实验环境没有 Kubernetes。请在练习场里选择一个已启动的集群。kubectl exec 只需运行 -- 后面的部分，地址写 worker1:9092。',
  },
  {
    tools: /^(pdsh|pssh|clush|ansible)$/,
    en: 'Use a loop: for n in 1 2 3; do ssh worker$n COMMAND; done',
    zh: '请改用循环：for n in 1 2 3; do ssh worker$n 命令; done',
  },
  {
    tools: /^(pdcp|pscp)$/,
    en: 'Use a loop: for n in 2 3; do scp -r FILE worker$n:PATH; done',
    zh: '请改用循环：for n in 2 3; do scp -r 文件 worker$n:路径; done',
  },
  {
    tools: /^(mysql(d|admin)?|mariadb|psql)$/,
    en: 'The lab’s database is SQLite: sqlite3 FILE. For EFAK, skip this step and write efak.url=jdbc:sqlite:db/ke.db.',
    zh: '实验环境的数据库是 SQLite：sqlite3 文件。如果是为了 EFAK，可以跳过这一步，配置 efak.url=jdbc:sqlite:db/ke.db 即可。',
  },
  {
    tools: /^kafka-streams-groups(\.sh)?$/,
    en: 'The lab does not have this tool of Kafka 4. Use kafka-consumer-groups.sh.',
    zh: '实验环境没有 Kafka 4 的这个工具。请改用 kafka-consumer-groups.sh。',
  },
  {
    tools: /^kafka-mirror-maker(\.sh)?$/,
    en: 'Kafka 4 has removed this tool, and the lab does not have it. Use connect-mirror-maker.sh.',
    zh: 'Kafka 4 已移除这个工具，实验环境里也没有。请改用 connect-mirror-maker.sh。',
  },
  {
    tools: /^kafka-preferred-replica-election(\.sh)?$/,
    en: 'Kafka 3 has replaced it: kafka-leader-election.sh --bootstrap-server HOST:PORT --election-type preferred --all-topic-partitions',
    zh: 'Kafka 3 已移除这个工具。请改用：kafka-leader-election.sh --bootstrap-server 主机:端口 --election-type preferred --all-topic-partitions',
  },
  {
    tools: /^jps$/,
    en: 'The lab’s jps is /usr/bin/jps. Run it without the JDK’s directory.',
    zh: '实验环境的 jps 是 /usr/bin/jps，直接运行即可，不用带 JDK 的目录。',
  },
  {
    tools: /^ln$/,
    en: 'The lab has no links. Rename the directory with mv, or copy it with cp -r.',
    zh: '实验环境不支持链接。请用 mv 给目录改名，或用 cp -r 复制一份。',
  },
  {
    tools: /^hostnamectl$/,
    en: 'The machines keep their names, but can have more: lab alias worker1 NAME.',
    zh: '实验机器不能改名，但可以有别名：lab alias worker1 名字。',
  },
  {
    tools: /^(keytool|openssl)$/,
    en: 'The lab has no TLS. Use PLAINTEXT or SASL_PLAINTEXT listeners.',
    zh: '实验环境不支持 TLS。监听器请用 PLAINTEXT 或 SASL_PLAINTEXT。',
  },
  {
    tools: /^j(cmd|stat|stack|map|console)$/,
    en: 'The lab has no JVM. Use jps, ps or top.',
    zh: '实验环境没有 JVM。请改用 jps、ps 或 top。',
  },
  {
    tools: /^crontab$/,
    en: 'Use a loop: while sleep 60; do COMMAND; done &',
    zh: '请改用循环：while sleep 60; do 命令; done &',
  },
  { tools: /^tree$/, en: 'Use find or ls -R.', zh: '请改用 find 或 ls -R。' },
  { tools: /^(un)?zip$/, en: 'Use tar with a .tgz file.', zh: '请改用 tar 和 .tgz 文件。' },
  {
    tools: /^service$/,
    en: 'Use systemctl.',
    zh: '请改用 systemctl。',
  },
  {
    tools: /^xsync$/,
    en: 'Use rsync -av DIRECTORY worker2:PATH. Or save the tutorial’s script in ~/bin and run chmod +x on it.',
    zh: '请改用 rsync -av 目录 worker2:路径。也可以把教程里的脚本保存到 ~/bin 并执行 chmod +x。',
  },
  {
    tools: /^ssh-(keygen|copy-id)$/,
    en: 'ssh needs no key or password between the machines of the lab.',
    zh: '实验机器之间的 ssh 不需要密钥或密码。',
  },
  {
    tools: /^zk(Server|Cli)\.sh$/,
    en: 'zkServer.sh and zkCli.sh are on the PATH. Run them without a directory.',
    zh: 'zkServer.sh 和 zkCli.sh 已在 PATH 里，直接运行即可，不用带目录。',
  },
  {
    tools: /^(git|rz|sftp)$/,
    en: 'The lab has no internet. Upload your files in the Files pane.',
    zh: '实验环境连不上外网。需要的文件请在“文件”面板里上传。',
  },
  {
    tools:
      /^(lsblk|blkid|fdisk|mkfs.*|u?mount|swapoff|sysctl|(update-)?alternatives|ntpdate|chkconfig)$/,
    ...noSetup,
  },
  {
    tools: /^(firewall-cmd|ufw|iptables|[gs]etenforce)$/,
    en: 'The lab has no firewall. To cut its network, see lab --help.',
    zh: '实验机器没有防火墙。要模拟断网，见 lab --help。',
  },
  {
    tools: /^(reboot|shutdown|poweroff)$/,
    en: 'The machines do not reboot. To restart Kafka: lab stop worker1, then lab start worker1.',
    zh: '实验机器不能重启。要重启 Kafka：先 lab stop worker1，再 lab start worker1。',
  },
  {
    tools: /^(kf|zk|xcall|jpsall)(\.sh)?$/,
    en: 'That is a tutorial’s own script. Save it in ~/bin and run chmod +x on it. Or use a loop: for n in 1 2 3; do ssh worker$n COMMAND; done',
    zh: '这是教程作者自己写的脚本。请把它保存到 ~/bin 并执行 chmod +x，或者用循环代替：for n in 1 2 3; do ssh worker$n 命令; done',
  },
  {
    tools: /^(kafka-(avro|protobuf|json-schema)-console-\w+|confluent(-hub)?|ksql)$/,
    en: `That tool is Confluent’s, and not part of Apache Kafka. Run it ${viaBridge.en}`,
    zh: `这是 Confluent 的工具，不属于 Apache Kafka。可以${viaBridge.zh}`,
  },
  {
    tools:
      /^((python|pip)3?|kafka-(verifiable-\w+|client-metrics|delegation-tokens|share-consumer-perf-test|replica-verification)\.sh)$/,
    en: `The lab does not have it. Run it ${viaBridge.en}`,
    zh: `实验环境没有这个工具。可以${viaBridge.zh}`,
  },
  {
    tools: /^(\$|%|\[?\w+@[\w.-]+(:.*)?)$/,
    en: 'That is the tutorial’s prompt. Paste only the command after it.',
    zh: '这是教程里的提示符，只需粘贴它后面的命令。',
  },
  {
    tools: /^uuidgen$/,
    en: 'Use kafka-storage.sh random-uuid.',
    zh: '请改用 kafka-storage.sh random-uuid。',
  },
  { tools: /^bc$/, en: 'Use $(( … )), or awk for fractions.', zh: '请改用 $(( … ))，小数用 awk。' },
  {
    tools: /^shuf$/,
    en: 'Use $RANDOM, or rand() in awk.',
    zh: '请改用 $RANDOM 或 awk 的 rand()。',
  },
  { tools: /^ll$/, en: 'Use ls -l.', zh: '请改用 ls -l。' },
];

/** For `cd` to a directory in which a guide has its Kafka. */
export const missingHome = {
  en: 'The lab’s own Kafka is in $KAFKA_HOME. To have one in the guide’s place: mkdir -p DIRECTORY; cp -r $KAFKA_HOME/. DIRECTORY',
  zh: '实验环境自带的 Kafka 在 $KAFKA_HOME。想在教程的位置也放一份：mkdir -p 目录; cp -r $KAFKA_HOME/. 目录',
};

/** Returns a line of advice for a command that was not found, or ''. */
export async function hintFor(
  [name = '', ...args]: readonly string[],
  language: HintLanguage,
  isThere: (name: string) => Promise<boolean>,
  onPath: () => Promise<readonly string[]> = async () => [],
): Promise<string> {
  const file = name.slice(name.lastIndexOf('/') + 1);
  if (/^(docker|podman)(-compose)?$/.test(file)) return `${dockerHint(args)[language]}\n`;
  if (file.startsWith('python') && args.some((word) => word.endsWith('json.tool')))
    return language === 'zh' ? '要格式化 JSON，请改用 jq .\n' : 'To format JSON, use: jq .\n';
  const hint = hints.find(({ tools }) => tools.test(file));
  if (hint !== undefined) return `${hint[language]}\n`;
  const script = `${file.replace(/\.(sh|bat)$/, '')}.sh`;
  const suggest = (tool: string) =>
    language === 'zh' ? `你要找的是 ${tool} 吗？\n` : `Did you mean ${tool}?\n`;
  if (!/^(kafka|ke|zookeeper|connect-)/.test(file) || !(await isThere(script))) {
    const tools = (await onPath()).filter((each) => /^(kafka|zookeeper|connect)-/.test(each));
    const nearest = nearestName(script, tools, 2);
    return nearest === undefined ? '' : suggest(nearest);
  }
  if (file !== script) return suggest(script);
  const isOnPath =
    language === 'zh' ? `${script} 已在 PATH 里，不用带目录。` : `${script} is on the PATH. `;
  const removal = script.startsWith('zookeeper') ? noZooKeeper[language] : '';
  return `${isOnPath}${installed[language]}${removal}\n`;
}
