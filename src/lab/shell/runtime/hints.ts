import type { HintLanguage } from './language-of.ts';

export const installed = {
  en: 'Kafka is already installed: cd $KAFKA_HOME. To copy it elsewhere: cp -r $KAFKA_HOME/. DIRECTORY',
  zh: 'Kafka 已经装好：cd $KAFKA_HOME。想放到别的位置：cp -r $KAFKA_HOME/. 目录',
};

const viaBridge = {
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
    tools: /^java$/,
    en: `Kafka runs here without a JVM, and its scripts work as usual. Run your Java programs ${viaBridge.en}`,
    zh: `这里的 Kafka 不依赖 JVM，脚本照常可用。Java 程序请${viaBridge.zh}`,
  },
  {
    tools: /^(javac|mvnw?|gradlew?)$/,
    en: `The lab has no JVM. Use TypeScript with node, or run Java ${viaBridge.en}`,
    zh: `实验环境没有 JVM，可以用 node 运行 TypeScript。Java 程序请${viaBridge.zh}`,
  },
  {
    tools: /^docker(-compose)?$/,
    en: 'The lab’s machines already exist: ssh worker1.',
    zh: '实验用的机器已经就绪，不需要容器：ssh worker1。',
  },
  {
    tools: /^service$/,
    en: 'Use systemctl.',
    zh: '请改用 systemctl。',
  },
  {
    tools: /^(apt|apt-get|yum|dnf|brew)$/,
    en: 'Nothing can be installed here. Type a command to see whether the lab has it.',
    zh: '这里不能安装软件。直接输入命令，就知道实验环境有没有它。',
  },
  {
    tools: /^xsync$/,
    en: 'Use rsync -av DIRECTORY worker2:PATH.',
    zh: '请改用 rsync -av 目录 worker2:路径。',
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
    tools: /^connect-(standalone|distributed|mirror-maker)(\.sh)?$/,
    en: `The lab has no Kafka Connect. Load a file with kafka-console-producer.sh < FILE, or run Connect ${viaBridge.en}`,
    zh: `实验环境没有 Kafka Connect。要把文件写入主题，请用 kafka-console-producer.sh < 文件。Connect 可以${viaBridge.zh}`,
  },
  {
    tools: /^wget$/,
    en: `The lab has no internet. Inside the lab, use curl. ${installed.en}`,
    zh: `实验环境连不上外网，访问实验内的地址请用 curl。${installed.zh}`,
  },
  {
    tools: /^(git|rz|sftp)$/,
    en: 'The lab has no internet. Upload your files in the Files pane.',
    zh: '实验环境连不上外网。需要的文件请在“文件”面板里上传。',
  },
  {
    tools: /^(user(add|mod)|adduser|groupadd|passwd|su|chown|chgrp)$/,
    en: 'The lab has one user, who has all rights. Skip this step.',
    zh: '实验机器只有一个用户，拥有全部权限，可以跳过这一步。',
  },
  {
    tools:
      /^(lsblk|blkid|fdisk|mkfs.*|u?mount|swapoff|sysctl|(update-)?alternatives|hostnamectl|ntpdate|chkconfig)$/,
    en: 'The lab’s disks and system need no setup. Skip this step.',
    zh: '实验机器的磁盘和系统不需要配置，可以跳过这一步。',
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
    en: 'That is a tutorial’s own script. Use a loop: for n in 1 2 3; do ssh worker$n COMMAND; done',
    zh: '这是教程作者自己写的脚本。可以用循环代替：for n in 1 2 3; do ssh worker$n 命令; done',
  },
  {
    tools: /^(kafka-(avro|protobuf|json-schema)-console-\w+|confluent|ksql)$/,
    en: `That tool is Confluent’s, and not part of Apache Kafka. Run it ${viaBridge.en}`,
    zh: `这是 Confluent 的工具，不属于 Apache Kafka。可以${viaBridge.zh}`,
  },
  {
    tools: /^((python|pip)3?|kafka-(verifiable-\w+|mirror-maker|replica-verification)\.sh)$/,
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

/** Returns a line of advice for a command that was not found, or ''. */
export async function hintFor(
  name: string,
  language: HintLanguage,
  isThere: (name: string) => Promise<boolean>,
): Promise<string> {
  const file = name.slice(name.lastIndexOf('/') + 1);
  const hint = hints.find(({ tools }) => tools.test(file));
  if (hint !== undefined) return `${hint[language]}\n`;
  const script = `${file.replace(/\.(sh|bat)$/, '')}.sh`;
  if (!/^(kafka|ke|zookeeper)/.test(file) || !(await isThere(script))) return '';
  if (file !== script)
    return language === 'zh' ? `你要找的是 ${script} 吗？\n` : `Did you mean ${script}?\n`;
  const isOnPath =
    language === 'zh' ? `${script} 已在 PATH 里，不用带目录。` : `${script} is on the PATH. `;
  return `${isOnPath}${installed[language]}\n`;
}
