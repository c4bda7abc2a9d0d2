# The results of a real run. Do not edit them: record the lesson again.
checksum: 6bd3c34e6803
inputs:
  commands: 88e374734d2c
  files: 4a27d2c5bd96
  setup: b143829bd272
  solutions: 67a1756ba9f2
steps:
  sql:
    - pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/sql
          file: sql-0.en.webp
          width: 480
          height: 494
          text: "EFAK; cluster1; Overview; Alerts; Topics; Consumer groups; Transactions; SQL; Brokers; Partition moves; Log directories; Access and quotas; Users; Audit log; admin; SQL; Query; Run Ctrl Enter; Columns: `partition`, `offset`, `key`, msg, headers, timespan (ms since 1970), date. JSON(msg, 'name') returns a field, and JSON(headers, 'name') a header. Write a topic with a hyphen in backticks. Without a"
        - lang: zh
          subject: http://worker1:8048/cluster1/sql
          file: sql-0.zh.webp
          width: 480
          height: 494
          text: EFAK; cluster1; 概览; 告警; 主题; 消费者组; 事务; SQL; Broker; 分区迁移; 日志目录; 权限与配额; 用户; 操作记录; admin; SQL; 查询; 执行 Ctrl Enter; 可用的列：`partition`、`offset`、`key`、msg、headers、timespan（1970 年以来的毫秒数）、date。JSON(msg, 'name') 取出 JSON 中的一个字段，JSON(headers, 'name') 取出一个 header。带连字符的主题名要加反引号。如果没有限定 `offset`，每个分区只读取最后 5,000 条记录，可用 efak.sql.topic.records.max 调整。
  search:
    - pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/topics/orders/records customer
          file: search-0.en.webp
          width: 462
          height: 240
          text: Details of record; 0; 5999; 01/01/2027, 06:40:28.657; c-997; {"id":117997,"customer":"c-997","item":"tea"}; 50 B; Details of record; 0; 5998; 01/01/2027, 06:40:28.657; c-994; {"id":117994,"customer":"c-994","item":"soup"}; 51 B; Details of record; 0; 5997; 01/01/2027, 06:40:28.657; c-991; {"id":117991,"customer":"c-991","item":"rice"}; 51 B; Details of record; 0; 5996; 01/01/2027, 06:40:28.657; c-
        - lang: zh
          subject: http://worker1:8048/cluster1/topics/orders/records customer
          file: search-0.zh.webp
          width: 462
          height: 240
          text: 记录详情; 0; 5999; 2027/1/1 06:40:28.657; c-997; {"id":117997,"customer":"c-997","item":"tea"}; 50 B; 记录详情; 0; 5998; 2027/1/1 06:40:28.657; c-994; {"id":117994,"customer":"c-994","item":"soup"}; 51 B; 记录详情; 0; 5997; 2027/1/1 06:40:28.657; c-991; {"id":117991,"customer":"c-991","item":"rice"}; 51 B; 记录详情; 0; 5996; 2027/1/1 06:40:28.657; c-988; {"id":117988,"customer":"c-988","item":"cake"}; 51 B; 记录详情;
  topic:
    - pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/topics/refunds/settings retention.ms
          file: topic-0.en.webp
          width: 462
          height: 240
          text: cleanup.policy; Whether old records are deleted, or only the latest of each key remains; delete; default; Edit; compression.type; How brokers store batches; producer; default; Edit; max.message.bytes; The largest batch that a producer may send; 1,048,588 B; default; Edit; min.insync.replicas; How many replicas a write with acks=all needs; 1; default; Edit; retention.bytes; The size of each partiti
        - lang: zh
          subject: http://worker1:8048/cluster1/topics/refunds/settings retention.ms
          file: topic-0.zh.webp
          width: 462
          height: 240
          text: cleanup.policy; 删除旧记录，还是每个 key 只保留最新一条; delete; 默认值; 编辑; compression.type; broker 存储批次时使用的压缩方式; producer; 默认值; 编辑; max.message.bytes; 生产者可发送的最大批次; 1,048,588 B; 默认值; 编辑; min.insync.replicas; acks=all 的写入至少需要几个副本; 1; 默认值; 编辑; retention.bytes; 每个分区超过多大后删除旧记录; 不限; 默认值; 编辑; retention.ms; 记录保留多久; 30 天; 本主题单独设置; 默认值：7 天; 编辑; segment.bytes; 单个日志文件的大小。Kafka 只删除整个文件; 1 GiB; 默认值; 编辑
    - runs:
        - command: kafka-configs.sh --bootstrap-server worker1:9092 --describe --topic refunds
          terminal: worker1
          output: |-
            Dynamic configs for topic refunds are:
              retention.ms=2592000000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=2592000000}
  reset:
    - pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/groups/billing Partitions
          file: reset-0.en.webp
          width: 733
          height: 159
          text: Partitions; Topic Partition Consumer lag Committed End Trend Written/s Read/s Consumer; orders 0 200 5,800 6,000 no new commits 0 0 –; orders 1 200 5,800 6,000 no new commits 0 0 –; orders 2 200 5,800 6,000 no new commits 0 0 –
        - lang: zh
          subject: http://worker1:8048/cluster1/groups/billing 分区
          file: reset-0.zh.webp
          width: 574
          height: 159
          text: 分区; 主题 分区 消费积压 已提交 末尾 趋势 写入/秒 消费/秒 消费者; orders 0 200 5,800 6,000 没有新的提交 0 0 –; orders 1 200 5,800 6,000 没有新的提交 0 0 –; orders 2 200 5,800 6,000 没有新的提交 0 0 –
  move:
    - pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/moves Plan moves
          file: move-0.en.webp
          width: 464
          height: 211
          text: Plan moves; EFAK spreads the replicas of these topics evenly over the brokers and their racks. To empty a broker, leave it out. The throttle must be higher than the write rate. EFAK removes it when the moves finish.; Topics, comma-separated; Onto these brokers; Preview
        - lang: zh
          subject: http://worker1:8048/cluster1/moves 生成迁移计划
          file: move-0.zh.webp
          width: 464
          height: 192
          text: 生成迁移计划; EFAK 把这些主题的副本均匀分配到各个 broker 和机架上。要腾空某个 broker，不填它即可。限速必须高于写入速率，迁移结束后 EFAK 会自动解除限速。; 主题（用逗号分隔）; 目标 broker; 预览
