# The results of a real run. Do not edit them: record the lesson again.
checksum: 728fb40647ea
inputs:
  commands: 9cb59ba14caa
  files: 15ab3e96a144
  setup: 126e6b67ceb5
  solutions: 36e983b1e3ed
steps:
  configure:
    - files:
        worker1:/opt/kafka_2.13-3.8.0/config/kraft/server.properties: |-
          # A node that is broker and controller at once: the smallest KRaft cluster.

          process.roles=broker,controller
          node.id=1
          controller.quorum.voters=1@localhost:9093

          # Clients come in on 9092, the quorum on 9093.
          listeners=PLAINTEXT://:9092,CONTROLLER://:9093
          inter.broker.listener.name=PLAINTEXT
          # What clients are told to connect to; they must be able to resolve it.
          advertised.listeners=PLAINTEXT://localhost:9092
          controller.listener.names=CONTROLLER
          listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL

          num.network.threads=3
          num.io.threads=8
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600

          log.dirs=/tmp/kraft-combined-logs
          num.partitions=1
          num.recovery.threads.per.data.dir=1

          # One broker: internal topics cannot have more than one replica.
          offsets.topic.replication.factor=1
          transaction.state.log.replication.factor=1
          transaction.state.log.min.isr=1

          log.retention.hours=168
          log.segment.bytes=1073741824
          log.retention.check.interval.ms=300000
    - runs:
        - command: for n in 2 3; do scp $KAFKA_HOME/config/kraft/server.properties worker$n:$KAFKA_HOME/config/kraft/; done
          terminal: worker1
          output: |-
            server.properties                        100%     1099
            server.properties                        100%     1099
  start:
    - {}
    - runs:
        - command: kafka-storage.sh random-uuid | tee ~/cluster-id
          terminal: worker1
          output: wMrg_urSQyKQDjHJk2vYcw
    - runs:
        - command: for n in 1 2 3; do ssh worker$n kafka-storage.sh format -t $(cat ~/cluster-id) -c $KAFKA_HOME/config/kraft/server.properties; done
          terminal: worker1
          output: |-
            Formatting /app/kafka/kraft-log with metadata.version 3.8-IV0.
            Formatting /app/kafka/kraft-log with metadata.version 3.8-IV0.
            Formatting /app/kafka/kraft-log with metadata.version 3.8-IV0.
    - runs:
        - command: for n in 1 2 3; do ssh worker$n kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties; done
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9092 describe --status
          terminal: worker1
          output: |-
            ClusterId:              wMrg_urSQyKQDjHJk2vYcw
            LeaderId:               1
            LeaderEpoch:            1
            HighWatermark:          19
            MaxFollowerLag:         0
            MaxFollowerLagTimeMs:   0
            CurrentVoters:          [1,2,3]
            CurrentObservers:       []
  test:
    - {}
    - runs:
        - command: kafka-topics.sh --bootstrap-server worker1:9092 --create --topic test --replication-factor 1
          terminal: worker1
          output: Created topic test.
    - runs:
        - command: kafka-producer-perf-test.sh --topic test --num-record 80000 --record-size 1024 --throughput -1 --producer-props bootstrap.servers=worker1:9092 acks=1
          terminal: worker1
          output: 80000 records sent, 40383.644624 records/sec (39.44 MB/sec), 555.46 ms avg latency, 797.00 ms max latency, 548 ms 50th, 768 ms 95th, 789 ms 99th, 796 ms 99.9th.
  efak:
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
      runs:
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
    - runs:
        - command: echo 'export KE_HOME=/app/kafka/eagle/efak-web-3.0.2; PATH=$PATH:$KE_HOME/bin' >> ~/.bash_profile
          terminal: worker1
          output: ""
    - runs:
        - command: source ~/.bash_profile && ke.sh start
          terminal: worker1
          output: |-
            [2027-01-01 15:35:30] INFO:  Starting  EFAK( Eagle For Apache Kafka ) environment check ...
            [2027-01-01 15:35:30] INFO: Port Progress: [##################################################] | 100%
            [2027-01-01 15:35:30] INFO: Config Progress: [##################################################] | 100%
            [2027-01-01 15:35:31] INFO: Startup Progress: [##################################################] | 100%
            [2027-01-01 15:35:31] INFO: Status Code[0]
            [2027-01-01 15:35:31] INFO: [Job done!]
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
          file: efak-4.en.webp
          width: 480
          height: 494
          text: "EFAK; cluster1; Overview; Alerts; Topics; Consumer groups; Transactions; SQL; Brokers; Partition moves; Log directories; Access and quotas; Users; Audit log; admin; Overview; Live; measured at 15:35:42; 5 min; 1 h; 24 h; 15 days; Nothing needs attention. No alert is firing.; Brokers; All active; 3 of 3 brokers active; Partitions; In sync; 2 of 2 in sync; Metadata quorum; Voters: 3; Node 1 leader, "
        - lang: zh
          subject: http://worker1:8048/
          file: efak-4.zh.webp
          width: 480
          height: 494
          text: EFAK; cluster1; 概览; 告警; 主题; 消费者组; 事务; SQL; Broker; 分区迁移; 日志目录; 权限与配额; 用户; 操作记录; admin; 概览; 实时; 测量于 15:35:51; 5 分钟; 1 小时; 24 小时; 15 天; 一切正常，没有正在触发的告警。; Broker; 全部可用; 3 / 3 个 broker 可用; 分区; 全部同步; 2 / 2 个分区同步; 元数据 quorum; 3 个 voter; 节点 1 leader, epoch 1; 日志总大小; 88 MB; 写入速率; 条/秒; 当前 0; 复制为 CSV; 写入速率, 条/秒; 15:35:42 全部主题 0; 15:35:43 全部主题 0; 15:35:44 全部主题 0; 15:35:45 全部主题 0; 15:35:46 全部主题 0; 15:35:47 全部主
  count:
    - {}
    - files:
        worker1:/home/learner/wordcount/WordCount.ts: |-
          import {
            KafkaStreams, Produced, Serdes, StreamsBuilder,
          } from 'brokerlab/streams';

          const words = (line: string) => line.toLowerCase()
            .split(/[^\p{L}\p{M}\p{N}]+/u).filter((word) => word !== '');

          const builder = new StreamsBuilder();
          builder
            .stream<string, string>('inputTopic')
            .flatMapValues((line) => words(line))
            .groupBy((_key, word) => word)
            .count()
            .toStream()
            .to('outputTopic', Produced.with(Serdes.String(), Serdes.Long()));

          const topology = builder.build();
          // Outside the lab, no pane draws the topology.
          if (process.env['BOOTSTRAP_SERVERS']) console.log(`${topology.describe()}`);
          const streams = new KafkaStreams(topology, {
            'application.id': 'streams-wordcount',
            'bootstrap.servers': process.env['BOOTSTRAP_SERVERS'] ?? 'worker1:9092',
            // After a crash or a reload, Kafka waits this long for the old program.
            'consumer.session.timeout.ms': 6000,
            'consumer.heartbeat.interval.ms': 1000,
            'default.key.serde': Serdes.String(),
            'default.value.serde': Serdes.String(),
            'statestore.cache.max.bytes': 0,
          });
          await streams.start();
      runs:
        - command: for topic in inputTopic outputTopic; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic --partitions 3 --replication-factor 3; done
          terminal: worker1
          output: |-
            Created topic inputTopic.
            Created topic outputTopic.
    - runs:
        - command: node ~/wordcount/WordCount.ts
          terminal: worker1-2
          output: ""
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic outputTopic --group viewer --from-beginning --property print.key=true --property value.deserializer=org.apache.kafka.common.serialization.LongDeserializer 2> /dev/null
          terminal: worker1-3
          output: ""
    - runs:
        - command: echo 'to be or not to be' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          to      1
          to      2
          or      1
          be      1
          not     1
          be      2
    - runs:
        - command: "grep -n . ~/sentences.txt | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic --property parse.key=true --property key.separator=:"
          terminal: worker1
          output: ""
      terminals:
        worker1-3: |-
          every   1
          single  1
          one     1
          controller      1
          the     1
          brokers 1
          the     2
          streams 1
          the     3
          live    1
          kafka   1
          keeps   1
          record  1
          leads   1
          quorum  1
          three   1
          share   1
          load    1
          count   1
          words   1
  lag:
    - {}
    - runs:
        - command: echo stopped
          terminal: worker1-2
          output: stopped
    - runs:
        - command: kafka-producer-perf-test.sh --topic inputTopic --payload-file ~/sentences.txt --num-records 1000 --throughput 50 --producer-props bootstrap.servers=worker1:9092
          terminal: worker1
          output: |-
            Reading payloads from: /home/learner/sentences.txt
            Number of messages read: 4
            252 records sent, 50.2 records/sec (0.00 MB/sec), 6.8 ms avg latency, 69.0 ms max latency.
            250 records sent, 49.9 records/sec (0.00 MB/sec), 6.1 ms avg latency, 34.0 ms max latency.
            251 records sent, 50.2 records/sec (0.00 MB/sec), 6.3 ms avg latency, 35.0 ms max latency.
            1000 records sent, 49.987503 records/sec (0.00 MB/sec), 5.94 ms avg latency, 69.00 ms max latency, 5 ms 50th, 13 ms 95th, 24 ms 99th, 69 ms 99.9th.
      pictures:
        - lang: en
          subject: http://worker1:8048/ Consumer lag
          file: lag-4.en.webp
          width: 464
          height: 228
          text: Consumer lag; offsets behind; now 1,000; Copy as CSV; streams-wordcount; 1,000; viewer; 0; Consumer lag, offsets behind; 15:36:48 streams-wordcount 1,000 viewer 0; 15:36:49 streams-wordcount 1,000 viewer 0; 15:36:50 streams-wordcount 1,000 viewer 0; 15:36:51 streams-wordcount 1,000 viewer 0; 15:36:52 streams-wordcount 1,000 viewer 0; 15:36:53 streams-wordcount 1,000 viewer 0; 15:36:54 streams-word
        - lang: zh
          subject: http://worker1:8048/ 消费积压
          file: lag-4.zh.webp
          width: 464
          height: 228
          text: "消费积压; 落后的 offset 数; 当前 1,000; 复制为 CSV; streams-wordcount; 1,000; viewer; 0; 消费积压, 落后的 offset 数; 15:36:57 streams-wordcount 1,000 viewer 0; 15:36:58 streams-wordcount 1,000 viewer 0; 15:36:59 streams-wordcount 1,000 viewer 0; 15:37:00 streams-wordcount 1,000 viewer 0; 15:37:01 streams-wordcount 1,000 viewer 0; 15:37:02 streams-wordcount 1,000 viewer 0; 15:37:03 streams-wordcount 1,000 viewer 0; 15:"
  kill:
    - {}
    - runs:
        - command: node ~/wordcount/WordCount.ts
          terminal: worker1-2
          output: ""
      terminals:
        worker1-3: |-
          load    2
          load    3
          load    4
          load    5
          load    6
          count   2
          words   2
          count   3
          words   3
          count   4
          words   4
          load    7
          count   5
          words   5
          count   6
          words   6
          count   7
          words   7
          load    8
          load    9
          count   8
          words   8
          load    10
          load    11
          count   9
          words   9
          count   10
          words   10
          load    12
          count   11
          words   11
          count   12
          words   12
          count   13
          words   13
          count   14
          words   14
          count   15
          words   15
          count   16
          …
          the     716
          brokers 245
          the     717
          brokers 246
          the     718
          brokers 247
          the     719
          every   272
          single  272
          one     223
          controller      223
          the     720
          every   273
          single  273
          brokers 248
          the     721
          every   274
          single  274
          every   275
          single  275
          one     224
          controller      224
          the     722
          one     225
          controller      225
          the     723
          brokers 249
          the     724
          streams 251
          the     725
          live    251
          streams 252
          the     726
          live    252
          brokers 250
          the     727
          every   276
          single  276
          brokers 251
          the     728
    - runs:
        - command: for n in $(seq 1800); do echo three brokers share the load; sleep 1; done | kafka-console-producer.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic inputTopic --message-send-max-retries 1000
          terminal: worker1-4
          output: ""
      terminals:
        worker1-3: |-
          load    252
          load    253
          three   252
          share   252
          three   253
          share   253
          brokers 252
          the     729
          brokers 253
          the     730
          load    254
          three   254
          share   254
          brokers 254
          the     731
          load    255
          brokers 255
          the     732
          three   255
          share   255
          three   256
          share   256
          three   257
          share   257
          load    256
          load    257
          brokers 256
          the     733
          brokers 257
          the     734
          three   258
          share   258
          load    258
          brokers 258
          the     735
          brokers 259
          the     736
          load    259
          three   259
          share   259
          load    260
          three   260
          share   260
          brokers 260
          the     737
          load    261
          three   261
          share   261
          brokers 261
          the     738
          load    262
          load    263
          three   262
          share   262
          three   263
          share   263
          brokers 262
          the     739
          brokers 263
          the     740
          load    264
          three   264
          share   264
          brokers 264
          the     741
          three   265
          share   265
          three   266
          share   266
          load    265
          load    266
          brokers 265
          the     742
          brokers 266
          the     743
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 describe --status | tee ~/before.txt
          terminal: worker1
          output: |-
            ClusterId:              wMrg_urSQyKQDjHJk2vYcw
            LeaderId:               1
            LeaderEpoch:            1
            HighWatermark:          413
            MaxFollowerLag:         0
            MaxFollowerLagTimeMs:   0
            CurrentVoters:          [1,2,3]
            CurrentObservers:       []
      terminals:
        worker1-3: |-
          brokers 267
          the     744
          brokers 268
          the     745
          three   267
          share   267
          three   268
          share   268
          load    267
          load    268
          load    269
          brokers 269
          the     746
          three   269
          share   269
          brokers 270
          the     747
          three   270
          share   270
          load    270
          three   271
          share   271
          brokers 271
          the     748
          load    271
          three   272
          share   272
          brokers 272
          the     749
          load    272
          load    273
          brokers 273
          the     750
          three   273
          share   273
          three   274
          share   274
          three   275
          share   275
          load    274
          load    275
          brokers 274
          the     751
          brokers 275
          the     752
    - runs:
        - command: lab kill worker$(awk '/LeaderId/ {print $2}' ~/before.txt)
          terminal: worker1
          output: "worker1: Kafka (pid 1027) killed"
      terminals:
        worker1-2: |-
          [2027-01-01 15:37:48,970] WARN [Consumer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-consumer, groupId=streams-wordcount] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:49,129] WARN [Consumer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-consumer, groupId=streams-wordcount] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:59,454] WARN [Consumer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-consumer, groupId=streams-wordcount] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:59,899] WARN [Consumer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-consumer, groupId=streams-wordcount] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:38:00,495] WARN [Producer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:38:00,581] WARN [Producer clientId=streams-wordcount-6899f8b4-a213-426f-b22c-97cb8f3ea8c8-StreamThread-1-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
        worker1-3: |-
          load    276
          load    277
          load    278
          load    279
          load    280
          load    281
          load    282
          load    283
          load    284
          load    285
          load    286
          three   276
          share   276
          three   277
          share   277
          three   278
          share   278
          three   279
          share   279
          three   280
          share   280
          three   281
          share   281
          three   282
          share   282
          three   283
          share   283
          three   284
          share   284
          three   285
          share   285
          three   286
          share   286
          three   287
          share   287
          three   288
          share   288
          load    287
          load    288
        worker1-4: |-
          Nothing listens on worker1:9092. On that machine, jps shows whether the broker is running, and ss -ltn shows its ports.
          [2027-01-01 15:37:48,878] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:48,972] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:49,187] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:49,624] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:50,396] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:51,281] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          Nothing listens on worker1:9092. On that machine, jps shows whether the broker is running, and ss -ltn shows its ports.
          [2027-01-01 15:37:52,474] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:53,312] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:54,486] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:55,376] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:56,190] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:57,263] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          Nothing listens on worker1:9092. On that machine, jps shows whether the broker is running, and ss -ltn shows its ports.
          [2027-01-01 15:37:58,454] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:37:59,566] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:38:00,455] WARN [Producer clientId=console-producer] Connection to node 1 (worker1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 describe --status 2> /dev/null
          terminal: worker1
          output: |-
            ClusterId:              wMrg_urSQyKQDjHJk2vYcw
            LeaderId:               3
            LeaderEpoch:            2
            HighWatermark:          513
            MaxFollowerLag:         514
            MaxFollowerLagTimeMs:   -1
            CurrentVoters:          [1,2,3]
            CurrentObservers:       []
      terminals:
        worker1-3: |-
          load    289
          three   289
          share   289
          load    290
          three   290
          share   290
          three   291
          share   291
          load    291
          three   292
          share   292
          load    292
          three   293
          share   293
          load    293
          three   294
          share   294
          load    294
          three   295
          share   295
          load    295
          three   296
          share   296
          load    296
    - runs:
        - command: sleep 12; kafka-topics.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --unavailable-partitions 2> /dev/null | tr '\t' ' '
          terminal: worker1
          output: |2-
             Topic: streams-wordcount-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog Partition: 2 Leader: none Replicas: 1 Isr: 1 Elr:  LastKnownElr:
             Topic: streams-wordcount-KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition Partition: 2 Leader: none Replicas: 1 Isr: 1 Elr:  LastKnownElr:
      terminals:
        worker1-3: |-
          three   297
          share   297
          load    297
          load    298
          load    299
          three   298
          share   298
          three   299
          share   299
          load    300
          load    301
          three   300
          share   300
          three   301
          share   301
          three   302
          share   302
          three   303
          share   303
          load    302
          load    303
          three   304
          share   304
          load    304
          three   305
          share   305
          load    305
          load    306
          load    307
          three   306
          share   306
          three   307
          share   307
          three   308
          share   308
          three   309
          share   309
          load    308
          load    309
          load    310
          load    311
          three   310
          share   310
          three   311
          share   311
  survive:
    - {}
    - runs:
        - command: lab start worker1 worker2 worker3
          terminal: worker1
          output: |-
            worker1: Kafka (pid 1137) started with /opt/kafka_2.13-3.8.0/config/kraft/server.properties
            worker2: it is running already
            worker3: it is running already
      terminals:
        worker1-3: |-
          three   313
          share   313
          three   314
          share   314
          load    313
          load    314
          brokers 276
          the     753
          brokers 277
          the     754
          brokers 278
          the     755
          brokers 279
          the     756
          brokers 280
          the     757
          brokers 281
          the     758
          brokers 282
          the     759
          brokers 283
          the     760
          brokers 284
          the     761
          brokers 285
          the     762
          brokers 286
          the     763
          brokers 287
          the     764
          brokers 288
          the     765
          brokers 289
          the     766
          brokers 290
          the     767
          brokers 291
          the     768
          brokers 292
          the     769
          …
          brokers 305
          the     782
          brokers 306
          the     783
          brokers 307
          the     784
          brokers 308
          the     785
          brokers 309
          the     786
          brokers 310
          the     787
          brokers 311
          the     788
          brokers 312
          the     789
          brokers 313
          the     790
          brokers 314
          the     791
          three   315
          share   315
          load    315
          brokers 315
          the     792
          three   316
          share   316
          load    316
          brokers 316
          the     793
          three   317
          share   317
          load    317
          brokers 317
          the     794
          three   318
          share   318
          load    318
          brokers 318
          the     795
    - runs:
        - command: node ~/wordcount/WordCount.ts
          terminal: worker1-2
          output: ""
      terminals:
        worker1-3: |-
          load    127
          count   145
          words   145
          load    128
          count   146
          words   146
          load    129
          count   147
          words   147
          count   148
          words   148
          load    130
          load    131
          count   149
          words   149
          load    132
          count   150
          words   150
          load    133
          count   151
          words   151
          count   152
          words   152
          count   153
          words   153
          load    134
          load    135
          count   154
          words   154
          load    136
          load    137
          load    138
          count   155
          words   155
          count   156
          words   156
          count   157
          words   157
          load    139
          load    140
          …
          the     802
          three   324
          share   324
          three   325
          share   325
          three   326
          share   326
          load    326
          brokers 326
          the     803
          load    327
          load    328
          brokers 327
          the     804
          brokers 328
          the     805
          three   327
          share   327
          three   328
          share   328
          load    329
          load    330
          three   329
          share   329
          three   330
          share   330
          brokers 329
          the     806
          brokers 330
          the     807
          load    331
          three   331
          share   331
          brokers 331
          the     808
          load    332
          three   332
          share   332
          brokers 332
          the     809
    - runs:
        - command: for n in $(seq 1800); do echo three brokers share the load; sleep 1; done | kafka-console-producer.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic inputTopic --message-send-max-retries 1000
          terminal: worker1-4
          output: ""
      terminals:
        worker1-3: |-
          load    334
          three   334
          share   334
          brokers 334
          the     811
          load    335
          load    336
          brokers 335
          the     812
          brokers 336
          the     813
          three   335
          share   335
          three   336
          share   336
          load    337
          three   337
          share   337
          brokers 337
          the     814
          three   338
          share   338
          three   339
          share   339
          load    338
          load    339
          brokers 338
          the     815
          brokers 339
          the     816
          three   340
          share   340
          load    340
          brokers 340
          the     817
          load    341
          load    342
          three   341
          share   341
          three   342
          share   342
          brokers 341
          the     818
          brokers 342
          the     819
          load    343
          brokers 343
          the     820
          three   343
          share   343
          load    344
          load    345
          three   344
          share   344
          three   345
          share   345
          brokers 344
          the     821
          brokers 345
          the     822
          three   346
          share   346
          load    346
          brokers 346
          the     823
          three   347
          share   347
          load    347
          brokers 347
          the     824
          load    348
          three   348
          share   348
          brokers 348
          the     825
          load    349
          three   349
          share   349
          brokers 349
          the     826
    - runs:
        - command: sleep 10; lab kill worker2
          terminal: worker1
          output: "worker2: Kafka (pid 1031) killed"
      terminals:
        worker1-2: |-
          [2027-01-01 15:39:13,816] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:13,875] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:13,907] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:13,994] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,147] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,198] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,506] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,536] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,581] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:15,301] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:15,321] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:15,508] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:16,127] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:16,246] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:16,510] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:17,245] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:17,377] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:17,515] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:18,239] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:18,511] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:18,526] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:19,127] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:19,537] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:19,579] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:20,088] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:20,540] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2147483645 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:20,709] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
        worker1-3: |-
          load    350
          three   350
          share   350
          brokers 350
          the     827
          three   351
          share   351
          load    351
          brokers 351
          the     828
          load    352
          load    353
          three   352
          share   352
          three   353
          share   353
          brokers 352
          the     829
          brokers 353
          the     830
          load    354
          brokers 354
          the     831
          three   354
          share   354
          three   355
          share   355
          load    355
          brokers 355
          the     832
          three   356
          share   356
          load    356
          brokers 356
          the     833
          three   357
          share   357
          three   358
          share   358
          load    357
          load    358
          brokers 357
          the     834
          brokers 358
          the     835
          load    359
          three   359
          share   359
          brokers 359
          the     836
        worker1-4: |-
          Nothing listens on worker2:9092. On that machine, jps shows whether the broker is running, and ss -ltn shows its ports.
          [2027-01-01 15:39:14,692] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:14,793] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:15,015] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:15,441] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:16,113] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:17,202] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          Nothing listens on worker2:9092. On that machine, jps shows whether the broker is running, and ss -ltn shows its ports.
          [2027-01-01 15:39:18,216] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:19,357] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:20,258] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
    - runs:
        - command: sleep 15; kafka-topics.sh --bootstrap-server worker1:9092 --describe --topic 'wordcount-2.*repartition' | cut -f 3-6
          terminal: worker1
          output: |-
            PartitionCount: 3       ReplicationFactor: 3    Configs: cleanup.policy=delete,message.timestamp.type=CreateTime,retention.ms=-1,segment.bytes=52428800
            Partition: 0    Leader: 3       Replicas: 2,3,1 Isr: 3,1
            Partition: 1    Leader: 3       Replicas: 3,1,2 Isr: 3,1
            Partition: 2    Leader: 1       Replicas: 1,2,3 Isr: 1,3
      terminals:
        worker1-2: |-
          [2027-01-01 15:39:21,198] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:21,583] WARN [Consumer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-consumer, groupId=wordcount-2] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:22,163] WARN [Producer clientId=wordcount-2-146c9d7b-766a-4ac7-a9c8-4803687bcc03-StreamThread-1-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
        worker1-3: |-
          three   360
          share   360
          brokers 360
          the     837
          load    360
          load    361
          load    362
          load    363
          load    364
          load    365
          load    366
          load    367
          load    368
          three   361
          share   361
          three   362
          share   362
          three   363
          share   363
          three   364
          share   364
          three   365
          share   365
          three   366
          share   366
          three   367
          share   367
          three   368
          share   368
          brokers 361
          the     838
          brokers 362
          the     839
          brokers 363
          the     840
          brokers 364
          the     841
          brokers 365
          the     842
          brokers 366
          …
          share   378
          brokers 377
          the     854
          brokers 378
          the     855
          load    379
          three   379
          share   379
          brokers 379
          the     856
          load    380
          load    381
          three   380
          share   380
          three   381
          share   381
          brokers 380
          the     857
          brokers 381
          the     858
          load    382
          load    383
          three   382
          share   382
          three   383
          share   383
          brokers 382
          the     859
          brokers 383
          the     860
          load    384
          three   384
          share   384
          brokers 384
          the     861
          load    385
          three   385
          share   385
          brokers 385
          the     862
        worker1-4: |-
          [2027-01-01 15:39:21,387] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
          [2027-01-01 15:39:22,334] WARN [Producer clientId=console-producer] Connection to node 2 (worker2:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
