# The results of a real run. Do not edit them: record the lesson again.
checksum: ebba7d4afade
inputs:
  commands: "965120384027"
  files: 9a64fa1fb355
  setup: 9cbf44cbe797
  solutions: 58161cb9618c
steps:
  unpack:
    - {}
    - runs:
        - command: tar -zxvf ~/efak-web-3.0.2-bin.tar.gz -C /app/kafka/eagle
          terminal: worker1
          output: |-
            efak-web-3.0.2/bin/ke-server.sh
            efak-web-3.0.2/bin/ke.bat
            efak-web-3.0.2/bin/ke.sh
            efak-web-3.0.2/bin/run.cjs
            efak-web-3.0.2/conf/system-config.properties
            efak-web-3.0.2/web/app.js
            efak-web-3.0.2/web/style.css
            efak-web-3.0.2/web/third-party-licences.txt
            efak-web-3.0.2/libs/sqlite.wasm
  configure:
    - files:
        worker1:/app/kafka/eagle/efak-web-3.0.2/conf/system-config.properties: |-
          ######################################
          # Clusters to watch, by names of your choice.
          # 'kafka.eagle.' at the beginning of a key still works; 'efak.' is its successor.
          ######################################
          efak.zk.cluster.alias=cluster1
          cluster1.zk.list=localhost:2181

          # A KRaft cluster has no ZooKeeper. Name its brokers instead:
          #efak.kafka.cluster.alias=cluster1
          #cluster1.efak.bootstrap.servers=localhost:9092

          # Login, if the brokers ask for one. Mechanisms: PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.
          #cluster1.efak.sasl.enable=true
          #cluster1.efak.sasl.protocol=SASL_PLAINTEXT
          #cluster1.efak.sasl.mechanism=SCRAM-SHA-256
          #cluster1.efak.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka" password="kafka-eagle";

          # TLS, if the brokers have it. The files are PEM, JKS or PKCS12. The second is for brokers that ask
          # for a client certificate. With an empty algorithm, the name in the broker's certificate is not checked.
          #cluster1.efak.ssl.enable=true
          #cluster1.efak.ssl.truststore.location=conf/ca.pem
          #cluster1.efak.ssl.keystore.location=conf/client.pem
          #cluster1.efak.ssl.endpoint.identification.algorithm=https

          # What only the brokers know, such as the times of requests. Each broker serves it over HTTP:
          # brokerlab.metrics.listener=http://:9404 in server.properties, or the JMX exporter of Apache Kafka.
          #cluster1.efak.metrics.urls=http://localhost:9404/metrics

          # A schema registry for Avro, Protobuf and JSON Schema, and the workers of Kafka Connect.
          #cluster1.efak.schema.registry.urls=http://localhost:8081
          #cluster1.efak.connect.urls=http://localhost:8083

          ######################################
          # Access to ZooKeeper
          ######################################
          cluster1.zk.acl.enable=false
          cluster1.zk.acl.schema=digest
          #cluster1.zk.acl.username=test
          #cluster1.zk.acl.password=test123

          ######################################
          # The web page
          ######################################
          efak.webui.port=8048

          # Behind a proxy on this machine:
          #efak.webui.host=127.0.0.1
          #efak.webui.proxies=127.0.0.1

          ######################################
          # Hosts and mail domains that may get alerts. A lab allows all.
          ######################################
          #efak.alert.hosts=oapi.dingtalk.com,qyapi.weixin.qq.com,open.feishu.cn

          ######################################
          # Where consumers keep their offsets. This EFAK always reads them from Kafka.
          ######################################
          cluster1.efak.offset.storage=kafka

          ######################################
          # Measurements, and for how many days they are kept
          ######################################
          efak.metrics.charts=true
          efak.metrics.retain=15

          ######################################
          # Database. SQLite needs no server; the path begins at KE_HOME.
          ######################################
          efak.driver=org.sqlite.JDBC
          efak.url=jdbc:sqlite:db/ke.db
          #efak.username=root
          #efak.password=www.kafka-eagle.org

          # MySQL, for several people and long histories:
          #efak.driver=com.mysql.cj.jdbc.Driver
          #efak.url=jdbc:mysql://127.0.0.1:3306/ke?useUnicode=true&characterEncoding=UTF-8&zeroDateTimeBehavior=convertToNull
          #efak.username=root
          #efak.password=123456
  environment:
    - {}
    - runs:
        - command: printf '%s\n' 'export KE_HOME=/app/kafka/eagle/efak-web-3.0.2' 'PATH=$PATH:$KE_HOME/bin:$HOME/.local/bin:$HOME/bin' >> ~/.bash_profile
          terminal: worker1
          output: ""
    - runs:
        - command: source ~/.bash_profile
          terminal: worker1
          output: ""
  start:
    - {}
    - runs:
        - command: source ~/.bash_profile && ke.sh start
          terminal: worker1
          output: |-
            [2027-01-01 07:20:06] INFO:  Starting  EFAK( Eagle For Apache Kafka ) environment check ...
            [2027-01-01 07:20:06] INFO: Port Progress: [##################################################] | 100%
            [2027-01-01 07:20:06] INFO: Config Progress: [##################################################] | 100%
            [2027-01-01 07:20:07] INFO: Startup Progress: [##################################################] | 100%
            [2027-01-01 07:20:07] INFO: Status Code[0]
            [2027-01-01 07:20:07] INFO: [Job done!]
            Welcome to Brokerlab's EFAK, a reimplementation of the Kafka monitor.
            It accepts the commands and settings of EFAK v3.0.2.
            *******************************************************************
            * EFAK Service has started success.
            * Welcome, Now you can visit 'http://worker1:8048'
            * Account:admin ,Password:123456
            *******************************************************************
            * <Usage> ke.sh [start|status|stop|restart|stats] </Usage>
            *******************************************************************
      pictures:
        - lang: en
          subject: http://worker1:8048/
          file: start-2.en.webp
          width: 480
          height: 494
          text: "EFAK; cluster1; Overview; Alerts; Topics; Consumer groups; Transactions; SQL; Brokers; Partition moves; Log directories; Access and quotas; Users; Audit log; admin; Overview; Live; measured at 07:20:19; 5 min; 1 h; 24 h; 15 days; Nothing needs attention. No alert is firing.; Brokers; All active; 3 of 3 brokers active; Partitions; In sync; 3 of 3 in sync; Metadata quorum; Voters: 3; Node 1 leader, "
        - lang: zh
          subject: http://worker1:8048/
          file: start-2.zh.webp
          width: 480
          height: 494
          text: "EFAK; cluster1; 概览; 告警; 主题; 消费者组; 事务; SQL; Broker; 分区迁移; 日志目录; 权限与配额; 用户; 操作记录; admin; 概览; 实时; 测量于 07:20:28; 5 分钟; 1 小时; 24 小时; 15 天; 一切正常，没有正在触发的告警。; Broker; 全部可用; 3 / 3 个 broker 可用; 分区; 全部同步; 3 / 3 个分区同步; 元数据 quorum; 3 个 voter; 节点 1 leader, epoch 1; 日志总大小; 0 B; 写入速率; 条/秒; 当前 0; 复制为 CSV; 写入速率, 条/秒; 07:20:19 全部主题 0; 07:20:20 全部主题 0; 07:20:21 全部主题 0; 07:20:22 全部主题 0; 07:20:23 全部主题 0; 07:20:24 全部主题 "
  traffic:
    - {}
    - runs:
        - command: kafka-producer-perf-test.sh --topic orders --num-records 40000 --record-size 200 --throughput 500 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092
          terminal: worker1
          output: |-
            2496 records sent, 499.0 records/sec (0.10 MB/sec), 68.2 ms avg latency, 272.0 ms max latency.
            2462 records sent, 492.4 records/sec (0.09 MB/sec), 19.2 ms avg latency, 128.0 ms max latency.
            2534 records sent, 506.6 records/sec (0.10 MB/sec), 29.3 ms avg latency, 114.0 ms max latency.
            2507 records sent, 501.3 records/sec (0.10 MB/sec), 34.6 ms avg latency, 102.0 ms max latency.
            2496 records sent, 499.1 records/sec (0.10 MB/sec), 35.1 ms avg latency, 144.0 ms max latency.
            2508 records sent, 501.4 records/sec (0.10 MB/sec), 32.4 ms avg latency, 123.0 ms max latency.
            2496 records sent, 499.1 records/sec (0.10 MB/sec), 30.0 ms avg latency, 130.0 ms max latency.
            2483 records sent, 496.6 records/sec (0.09 MB/sec), 54.3 ms avg latency, 184.0 ms max latency.
            2487 records sent, 497.0 records/sec (0.09 MB/sec), 36.5 ms avg latency, 182.0 ms max latency.
            2536 records sent, 507.1 records/sec (0.10 MB/sec), 35.1 ms avg latency, 203.0 ms max latency.
            2493 records sent, 497.9 records/sec (0.09 MB/sec), 57.4 ms avg latency, 367.0 ms max latency.
            2500 records sent, 499.8 records/sec (0.10 MB/sec), 50.1 ms avg latency, 268.0 ms max latency.
            2561 records sent, 511.9 records/sec (0.10 MB/sec), 28.0 ms avg latency, 168.0 ms max latency.
            2456 records sent, 491.2 records/sec (0.09 MB/sec), 68.2 ms avg latency, 363.0 ms max latency.
            2497 records sent, 499.4 records/sec (0.10 MB/sec), 10.9 ms avg latency, 69.0 ms max latency.
            40000 records sent, 499.943756 records/sec (0.10 MB/sec), 37.87 ms avg latency, 367.00 ms max latency, 26 ms 50th, 116 ms 95th, 207 ms 99th, 346 ms 99.9th.
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic orders --group billing --from-beginning --max-messages 1000 >> /tmp/billing.txt
          terminal: worker1-2
          output: Processed a total of 1000 messages
      terminals:
        worker1: |-
          2534 records sent, 506.6 records/sec (0.10 MB/sec), 29.3 ms avg latency, 114.0 ms max latency.
          2507 records sent, 501.3 records/sec (0.10 MB/sec), 34.6 ms avg latency, 102.0 ms max latency.
      pictures:
        - lang: en
          subject: http://worker1:8048/ Records written
          file: traffic-3.en.webp
          width: 464
          height: 184
          text: Records written; records/s; now 0; Copy as CSV; Records written, records/s; 07:22:10 all topics 0; 07:22:11 all topics 0; 07:22:12 all topics 0; 07:22:13 all topics 0; 07:22:14 all topics 0; 07:22:15 all topics 0; 07:22:16 all topics 0; 07:22:17 all topics 0; 07:22:18 all topics 0; 07:22:19 all topics 0
        - lang: en
          subject: http://worker1:8048/ Consumer lag
          file: traffic-4.en.webp
          width: 464
          height: 184
          text: Consumer lag; offsets behind; now 39,000; Copy as CSV; Consumer lag, offsets behind; 07:22:18 billing 39,000; 07:22:19 billing 39,000; 07:22:20 billing 39,000; 07:22:21 billing 39,000; 07:22:22 billing 39,000; 07:22:23 billing 39,000; 07:22:24 billing 39,000; 07:22:25 billing 39,000; 07:22:26 billing 39,000; 07:22:27 billing 39,000
        - lang: en
          subject: http://worker1:8048/cluster1/groups/billing Committed
          file: traffic-6.en.webp
          width: 740
          height: 118
          text: Topic Partition Consumer lag Committed End Trend Written/s Read/s Consumer; orders 0 12,611 1,000 13,611 no new commits 94 0 –; orders 1 13,783 0 13,783 no new commits 101 0 –; orders 2 12,606 0 12,606 no new commits 90 0 –
        - lang: zh
          subject: http://worker1:8048/ 写入速率
          file: traffic-3.zh.webp
          width: 464
          height: 184
          text: 写入速率; 条/秒; 当前 0; 复制为 CSV; 写入速率, 条/秒; 07:22:36 全部主题 0; 07:22:37 全部主题 0; 07:22:38 全部主题 0; 07:22:39 全部主题 0; 07:22:40 全部主题 0; 07:22:41 全部主题 0; 07:22:42 全部主题 0; 07:22:43 全部主题 0; 07:22:44 全部主题 0; 07:22:45 全部主题 0
        - lang: zh
          subject: http://worker1:8048/ 消费积压
          file: traffic-4.zh.webp
          width: 464
          height: 184
          text: 消费积压; 落后的 offset 数; 当前 39,000; 复制为 CSV; 消费积压, 落后的 offset 数; 07:22:44 billing 39,000; 07:22:45 billing 39,000; 07:22:46 billing 39,000; 07:22:47 billing 39,000; 07:22:48 billing 39,000; 07:22:49 billing 39,000; 07:22:50 billing 39,000; 07:22:51 billing 39,000; 07:22:52 billing 39,000; 07:22:53 billing 39,000
        - lang: zh
          subject: http://worker1:8048/cluster1/groups/billing 已提交
          file: traffic-6.zh.webp
          width: 580
          height: 118
          text: 主题 分区 消费积压 已提交 末尾 趋势 写入/秒 消费/秒 消费者; orders 0 12,611 1,000 13,611 没有新的提交 75 0 –; orders 1 13,783 0 13,783 没有新的提交 81 0 –; orders 2 12,606 0 12,606 没有新的提交 73 0 –
    - runs:
        - command: kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group billing
          terminal: worker1-2
          output: |-
            Consumer group 'billing' has no active members.

            GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID
            billing         orders          0          1000            13611           12611           -               -               -
            billing         orders          1          0               13783           13783           -               -               -
            billing         orders          2          0               12606           12606           -               -               -
  metrics:
    - {}
    - files:
        worker1:/app/kafka/eagle/efak-web-3.0.2/conf/system-config.properties: |-
          ######################################
          # Clusters to watch, by names of your choice.
          # 'kafka.eagle.' at the beginning of a key still works; 'efak.' is its successor.
          ######################################
          efak.zk.cluster.alias=cluster1
          cluster1.zk.list=localhost:2181

          # A KRaft cluster has no ZooKeeper. Name its brokers instead:
          efak.kafka.cluster.alias=cluster1
          cluster1.efak.bootstrap.servers=worker1:9092,worker2:9092,worker3:9092

          # Login, if the brokers ask for one. Mechanisms: PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.
          #cluster1.efak.sasl.enable=true
          #cluster1.efak.sasl.protocol=SASL_PLAINTEXT
          #cluster1.efak.sasl.mechanism=SCRAM-SHA-256
          #cluster1.efak.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka" password="kafka-eagle";

          # TLS, if the brokers have it. The files are PEM, JKS or PKCS12. The second is for brokers that ask
          # for a client certificate. With an empty algorithm, the name in the broker's certificate is not checked.
          #cluster1.efak.ssl.enable=true
          #cluster1.efak.ssl.truststore.location=conf/ca.pem
          #cluster1.efak.ssl.keystore.location=conf/client.pem
          #cluster1.efak.ssl.endpoint.identification.algorithm=https

          # What only the brokers know, such as the times of requests. Each broker serves it over HTTP:
          # brokerlab.metrics.listener=http://:9404 in server.properties, or the JMX exporter of Apache Kafka.
          #cluster1.efak.metrics.urls=http://localhost:9404/metrics

          # A schema registry for Avro, Protobuf and JSON Schema, and the workers of Kafka Connect.
          #cluster1.efak.schema.registry.urls=http://localhost:8081
          #cluster1.efak.connect.urls=http://localhost:8083

          ######################################
          # Access to ZooKeeper
          ######################################
          cluster1.zk.acl.enable=false
          cluster1.zk.acl.schema=digest
          #cluster1.zk.acl.username=test
          #cluster1.zk.acl.password=test123

          ######################################
          # The web page
          ######################################
          efak.webui.port=8048

          # Behind a proxy on this machine:
          #efak.webui.host=127.0.0.1
          #efak.webui.proxies=127.0.0.1

          ######################################
          # Hosts and mail domains that may get alerts. A lab allows all.
          ######################################
          #efak.alert.hosts=oapi.dingtalk.com,qyapi.weixin.qq.com,open.feishu.cn

          ######################################
          # Where consumers keep their offsets. This EFAK always reads them from Kafka.
          ######################################
          cluster1.efak.offset.storage=kafka

          ######################################
          # Measurements, and for how many days they are kept
          ######################################
          efak.metrics.charts=true
          efak.metrics.retain=15

          ######################################
          # Database. SQLite needs no server; the path begins at KE_HOME.
          ######################################
          efak.driver=org.sqlite.JDBC
          efak.url=jdbc:sqlite:db/ke.db
          #efak.username=root
          #efak.password=www.kafka-eagle.org

          # MySQL, for several people and long histories:
          #efak.driver=com.mysql.cj.jdbc.Driver
          #efak.url=jdbc:mysql://127.0.0.1:3306/ke?useUnicode=true&characterEncoding=UTF-8&zeroDateTimeBehavior=convertToNull
          #efak.username=root
          #efak.password=123456
      runs:
        - command: curl -s http://worker1:9404/metrics | grep totaltimems | grep -w Produce
          terminal: worker1
          output: |-
            kafka_network_requestmetrics_totaltimems{quantile="0.50",request="Produce"} 2.484
            kafka_network_requestmetrics_totaltimems{quantile="0.75",request="Produce"} 4.967
            kafka_network_requestmetrics_totaltimems{quantile="0.95",request="Produce"} 12.884
            kafka_network_requestmetrics_totaltimems{quantile="0.98",request="Produce"} 19.87
            kafka_network_requestmetrics_totaltimems{quantile="0.99",request="Produce"} 25.768
            kafka_network_requestmetrics_totaltimems{quantile="0.999",request="Produce"} 51.536
            kafka_network_requestmetrics_totaltimems_count_total{request="Produce"} 7046
    - runs:
        - command: source ~/.bash_profile && ke.sh restart
          terminal: worker1
          output: |-
            [2027-01-01 07:23:10] INFO : EFAK is stoping ...
            [2027-01-01 07:23:11] INFO: EFAK-worker1 Stop Success.
            [2027-01-01 07:23:11] INFO : EFAK is starting ...
            [2027-01-01 07:23:11] INFO: Port Progress: [##################################################] | 100%
            [2027-01-01 07:23:11] INFO: Config Progress: [##################################################] | 100%
            [2027-01-01 07:23:12] INFO: Startup Progress: [##################################################] | 100%
            [2027-01-01 07:23:12] INFO: Status Code[0]
            [2027-01-01 07:23:12] INFO: [Job done!]
            Welcome to Brokerlab's EFAK, a reimplementation of the Kafka monitor.
            It accepts the commands and settings of EFAK v3.0.2.
            *******************************************************************
            * EFAK Service has started success.
            * Welcome, Now you can visit 'http://worker1:8048'
            * Account:admin ,Password:123456
            *******************************************************************
            * <Usage> ke.sh [start|status|stop|restart|stats] </Usage>
            *******************************************************************
      pictures:
        - lang: en
          subject: http://worker1:8048/cluster1/brokers Request times
          file: metrics-6.en.webp
          width: 586
          height: 240
          text: "Request times; Request Broker requests/s 50 % 95 % 99 %; Produce worker1:9404 0 2.48 ms 12.88 ms 25.77 ms; FetchConsumer worker1:9404 0 6.44 ms 159 ms 159 ms; FetchFollower worker1:9404 12 1.04 ms 490 ms 490 ms; Fetch worker1:9404 12 1.04 ms 490 ms 490 ms; ListOffsets worker1:9404 2 0 ms 1.92 ms 5.42 ms; Envelope worker1:9404 2 0 ms 2.09 ms 5.42 ms; Metadata worker1:9404 1.2 0 ms 1.14 ms 2.48 ms; "
        - lang: zh
          subject: http://worker1:8048/cluster1/brokers 请求耗时
          file: metrics-6.zh.webp
          width: 561
          height: 240
          text: 请求耗时; 请求 Broker 次/秒 50 % 95 % 99 %; Produce worker1:9404 0 2.48 ms 12.88 ms 25.77 ms; FetchConsumer worker1:9404 0 6.44 ms 159 ms 159 ms; FetchFollower worker1:9404 12.02 1.04 ms 490 ms 490 ms; Fetch worker1:9404 12.02 1.04 ms 490 ms 490 ms; ListOffsets worker1:9404 2 0 ms 1.92 ms 5.42 ms; Envelope worker1:9404 2 0 ms 2.09 ms 5.42 ms; Metadata worker1:9404 1.4 0 ms 1.14 ms 2.48 ms; BrokerHeartbeat
