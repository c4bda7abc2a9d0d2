import { type Catalogue, named } from '../../ui/translate.ts';

const en = {
  title: 'On-call drill',
  description:
    'A running system with a complaint and no steps. Find the fault and repair it without losing a record.',
  searchWords: 'drills, incidents, outages, troubleshooting',
  needsScript: 'Drills are generated in the browser, so they need JavaScript.',
  number: 'Drill {seed}',
  another: 'Another drill',
  badSeed:
    '“{seed}” is not a drill number. Drills are numbered from 1 to {max}. Here is drill {instead} instead.',
  from: 'From customer support',
  timeSpent: 'Time spent {time}',
  lag: 'Lag: records accepted and not yet processed',
  lagIdle: 'Start the lab to see the live lag.',
  minutesAgo: '{minutes} minutes ago',
  now: 'now',
  orders: 'orders',
  payments: 'payments',
  parcels: 'parcels',
  bookings: 'bookings',
  rides: 'rides',
  stopped:
    'Customers say that their {things} are accepted, and then nothing happens. Please look into it right away.',
  late: 'New {things} take far too long to reach `{consumer}`, and it is getting worse. Please look into it right away.',
  gaps: 'Some {things} go through and others never reach `{consumer}`. We see no pattern. Please look into it right away.',
  runbook: 'What the runbook says',
  runbookFlow:
    '`{producer}` sends {things} to the topic `{topic}`. `{consumer}` processes them in the group `{group}`. Both run on `app`.',
  runbookKafka: 'Kafka runs on `worker1` to `worker3`. Kafka’s tools reach it on port 9092.',
  runbookSvc:
    '`systemctl list-units` lists a machine’s services with their configuration, and `journalctl -u NAME` shows a log. `systemctl restart NAME` applies a change. `ssh worker2` opens another machine.',
  runbookJournal:
    '`{journal}` has every accepted record. `{consumer}` ignores a record that it has processed before.',
  checklist: 'On-call checklist: where to look',
  checklistHelp:
    'The list is the same for every drill, and its commands change nothing. If a command hangs, that is a clue too. Ctrl-C stops it.',
  lookServices: 'Services: what is running on each machine, and what has stopped.',
  lookLogs: 'Logs: whether records are acknowledged and processed, and the latest errors.',
  lookClients:
    'Client settings: the topic, key, group and user, and how much work one poll may take on (`max.poll.records`, `max.poll.interval.ms`).',
  lookGroup: 'Group: each partition’s committed offset and lag, and each member’s host.',
  lookTopic:
    'Partitions: leaders, replicas and ISR. The second command finds leaderless partitions, including those of internal topics.',
  lookSettings:
    'Topic settings: the values in effect, such as `min.insync.replicas`, `retention.ms` and `max.message.bytes`.',
  lookOffsets:
    'Offsets: where each partition starts and ends. The group’s offset should lie in between.',
  lookRecords: 'Records: the next one that reaches partition 0. Compare it with the journal.',
  lookTopics: 'Topic list: every topic, including any that a producer created by accident.',
  lookBrokers:
    'Brokers: their latest log lines, and their listeners, voters, data directories and other settings.',
  lookQuorum:
    'Quorum: the active controller and the voters. Without a majority, the command times out.',
  lookTransactions: 'Transactions: one that stays `Ongoing` blocks `read_committed` consumers.',
  lookQuotas:
    'Quotas: limits for each client, in bytes per second. No output means that there are none.',
  lookAcls:
    'ACLs: which users may read or write what. A cluster without an authorizer responds with an error, and restricts no user.',
  step: 'Bring the service back',
  service: 'New records are processed within 5 seconds.',
  serviceFound: '{1} of {2} recent records were on time. {3} are overdue in all.',
  serviceRecovering: 'The service is catching up, so wait a few seconds. Overdue records: {3}.',
  complete: 'Every accepted record is processed, and no other. The topic was not deleted.',
  completeFound: 'Missing records: {1}. Processed but never accepted: {2}. Deleted topics: {3}.',
  completeAdvice:
    'Skipped records may still be in Kafka, and the journal has all of them. If you deleted the topic, or the consumer processed a record that was never accepted, start the drill again.',
  safe: 'The cluster is healthy and can survive the loss of one broker. The topic retains records for at least a day.',
  safeFound:
    'Brokers: {1}. Partitions with a replica out of sync: {2}. The topic: {3} replicas, min.insync.replicas={4}, {5} hours. Replicas of __consumer_offsets: {6}.',
  safeBrokerDown: 'Broker {node} is not in service.',
  safeMinIsr: '{topic} has a replication factor of {replicas} and min.insync.replicas={minIsr}.',
  safeOffsets: '__consumer_offsets has a partition with only one replica.',
  safeRetention: '{topic} has retention.ms={retentionMs}, which is less than a day.',
  safeRecovering: 'Wait for the replicas to catch up. Partitions out of sync: {lagging}.',
  safeAdvice:
    'All three brokers must run with their replicas in sync. `min.insync.replicas` must be one below the topic’s number of replicas. `__consumer_offsets` needs more than one replica.',
  hintLogs:
    'Follow a record. Does Kafka acknowledge it, and does the consumer get it? Both services log this every five seconds: `tail /var/log/*.log`.',
  hintTools:
    'Ask Kafka. `kafka-consumer-groups.sh --describe` shows the lag and the reader of each partition. `kafka-topics.sh --describe` shows leaders, replicas and settings.',
  giveUp: 'Give up and show the debrief',
  giveUpConfirm: 'Show the cause? This drill will then not count as solved.',
  debrief: 'Debrief: {title}',
  cause: 'The cause',
  diagnosis: 'The shortest diagnosis',
  repair: 'One repair',
  lesson: 'For production',
  run: 'Run',
  runLabel: 'Run on app: {command}',
  solved: 'Faults solved: {count} of {all}',
  solvedNone: 'A fault is listed here when you have solved it in this browser.',
  again: 'Replay it with different names and numbers',
};

const zh: typeof en = {
  title: '故障演练',
  description: '一个正在运行的系统，一条用户投诉，没有操作步骤。找出故障并修复，不能丢数据。',
  searchWords: '值班、排障、故障排查、事故复盘',
  needsScript: '演练在浏览器里生成，需要启用 JavaScript。',
  number: '第 {seed} 号演练',
  another: '换一题',
  badSeed:
    '“{seed}”不是有效的演练编号，编号应为 1 到 {max} 的整数。已改为打开第 {instead} 号演练。',
  from: '客服反馈',
  timeSpent: '已用时 {time}',
  lag: '积压：已受理但还没处理的记录',
  lagIdle: '启动实验后，这里显示实时积压。',
  minutesAgo: '{minutes} 分钟前',
  now: '现在',
  orders: '订单',
  payments: '付款单',
  parcels: '运单',
  bookings: '预订单',
  rides: '打车订单',
  stopped: '用户反映{things}提交成功之后就没有下文了，请马上排查。',
  late: '新{things}要等很久才能到 `{consumer}`，而且越来越慢，请马上排查。',
  gaps: '有的{things}处理正常，有的一直到不了 `{consumer}`，看不出规律，请马上排查。',
  runbook: '运维手册',
  runbookFlow:
    '`{producer}` 把{things}写入主题 `{topic}`，`{consumer}` 用消费者组 `{group}` 处理。两个服务都部署在 `app` 上。',
  runbookKafka: 'Kafka 部署在 `worker1` 到 `worker3` 上，命令行工具连 9092 端口。',
  runbookSvc:
    '`systemctl list-units` 列出本机的服务及其配置文件，`journalctl -u 服务名` 查看日志。改完配置后用 `systemctl restart 服务名` 生效。用 `ssh worker2` 登录其他机器。',
  runbookJournal: '`{journal}` 保存着所有已受理的记录。`{consumer}` 是幂等的，会忽略重复的记录。',
  checklist: '值班排查清单',
  checklistHelp: '每道题的清单都一样，命令都是只读的。命令卡住也是线索，按 Ctrl-C 可以中断。',
  lookServices: '服务：每台机器上哪些在运行，哪些停了。',
  lookLogs: '日志：记录有没有被确认、被处理，最近报了什么错。',
  lookClients:
    '客户端配置：主题、key、消费者组、用户，以及一次 poll 的条数和处理时限（`max.poll.records`、`max.poll.interval.ms`）。',
  lookGroup: '消费者组：各分区已提交的 offset 和积压，各成员来自哪台主机。',
  lookTopic: '分区：leader、副本和 ISR。第二条命令列出没有 leader 的分区，包括内部主题的。',
  lookSettings:
    '主题配置：实际生效的值，如 `min.insync.replicas`、`retention.ms`、`max.message.bytes`。',
  lookOffsets: 'offset：各分区的起点和终点，消费者组的 offset 应该在两者之间。',
  lookRecords: '记录：写入分区 0 的下一条记录，可以和 journal 文件里的对比。',
  lookTopics: '主题列表：所有主题，包括生产者无意中自动创建的。',
  lookBrokers: 'broker：最近的日志，以及监听器、voter 名单、数据目录等配置。',
  lookQuorum: 'quorum：当前的 controller 和 voter。凑不齐多数派时，命令会超时。',
  lookTransactions: '事务：一直处于 `Ongoing` 的事务会挡住 `read_committed` 消费者。',
  lookQuotas: '配额：各客户端的限流值，单位是字节每秒。没有输出就是没有配额。',
  lookAcls: 'ACL：哪个用户能读写什么。集群没有启用鉴权时，命令会报错，说明访问不受限制。',
  step: '恢复服务',
  service: '新记录在 5 秒内处理完。',
  serviceFound: '最近 {2} 条记录中有 {1} 条按时处理，共有 {3} 条超时未处理。',
  serviceRecovering: '服务正在恢复，请等几秒。还有 {3} 条记录超时未处理。',
  complete: '已受理的记录全部处理，没有多出来的记录，主题没有被删除过。',
  completeFound: '缺少 {1} 条记录；处理了 {2} 条从未受理的记录；删除了 {3} 个主题。',
  completeAdvice:
    '被跳过的记录可能还在 Kafka 里，journal 文件里也有全部记录。如果删除过主题，或者消费者处理了从未受理的记录，只能重做本题。',
  safe: '集群完好，能容忍一个 broker 宕机；主题的数据至少保留一天。',
  safeFound:
    '{1} 个 broker 在线，{2} 个分区有副本未同步。主题有 {3} 个副本，min.insync.replicas={4}，保留 {5} 小时。__consumer_offsets 有 {6} 个副本。',
  safeBrokerDown: 'broker {node} 不在线。',
  safeMinIsr: '{topic} 有 {replicas} 个副本，min.insync.replicas={minIsr}。',
  safeOffsets: '__consumer_offsets 有分区只有一个副本。',
  safeRetention: '{topic} 的 retention.ms={retentionMs}，不足一天。',
  safeRecovering: '请等副本追上。还有 {lagging} 个分区未同步。',
  safeAdvice:
    '三个 broker 都要在线，副本都要同步。`min.insync.replicas` 应比主题的副本数少 1。`__consumer_offsets` 不能只有一个副本。',
  hintLogs:
    '顺着一条记录查：Kafka 确认写入了吗？消费者收到了吗？两个服务每 5 秒在日志里报告一次：`tail /var/log/*.log`。',
  hintTools:
    '再看 Kafka 这一侧。`kafka-consumer-groups.sh --describe` 显示每个分区的积压和消费者，`kafka-topics.sh --describe` 显示 leader、副本和配置。',
  giveUp: '放弃，直接看复盘',
  giveUpConfirm: '查看故障原因？查看之后，本题不计入已解决。',
  debrief: '复盘：{title}',
  cause: '根因',
  diagnosis: '最短排查路径',
  repair: '参考修复',
  lesson: '生产建议',
  run: '运行',
  runLabel: '在 app 上运行：{command}',
  solved: '已解决 {count}/{all} 种故障',
  solvedNone: '在这个浏览器里解决过的故障会列在这里。',
  again: '换一组名称和数值再练一次',
};

export type DrillTexts = typeof en;

export const drillTexts: Catalogue<DrillTexts> = named('drill', { en, zh });
