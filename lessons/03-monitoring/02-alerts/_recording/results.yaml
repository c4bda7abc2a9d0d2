# The results of a real run. Do not edit them: record the lesson again.
checksum: b8023b144188
inputs:
  commands: 75b2572f84e4
  files: d4210daf47c4
  setup: 9742e84277fb
  solutions: 081c8ae342a6
steps:
  hook:
    - files:
        worker2:/home/learner/hook.js: |-
          // Stands in for a chat bot: receives alerts and appends them to alerts.txt.
          const { appendFileSync } = require('node:fs');
          const { createServer } = require('node:http');

          createServer((request, response) => {
            let body = '';
            request.on('data', (chunk) => {
              body += chunk;
            });
            request.on('end', () => {
              appendFileSync('/home/learner/alerts.txt', `${JSON.parse(body).text}\n`);
              response.end('ok');
            });
          }).listen(8080, () => console.log('waiting for alerts on port 8080'));
    - runs:
        - command: node ~/hook.js &
          terminal: worker2
          output: "[1] 1038"
  rule:
    - {}
    - runs:
        - command: kafka-producer-perf-test.sh --topic orders --num-records 10000 --record-size 200 --throughput 5000 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092
          terminal: worker1
          output: 10000 records sent, 4921.259843 records/sec (0.94 MB/sec), 136.70 ms avg latency, 350.00 ms max latency, 113 ms 50th, 327 ms 95th, 338 ms 99th, 345 ms 99.9th.
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic orders --group billing --from-beginning --max-messages 100 > /dev/null
          terminal: worker1
          output: Processed a total of 100 messages
    - runs:
        - command: sleep 10; cat ~/alerts.txt
          terminal: worker2
          output: "[PROBLEM] group-lag [ cluster1, billing ]: current(9900), limit(1000)"
  calm:
    - {}
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic orders --group billing --max-messages 9900 --timeout-ms 30000 > /dev/null
          terminal: worker1
          output: Processed a total of 9900 messages
    - runs:
        - command: cat ~/alerts.txt
          terminal: worker2
          output: |-
            [PROBLEM] group-lag [ cluster1, billing ]: current(9900), limit(1000)
            [NORMAL] group-lag [ cluster1, billing ]: current(0), limit(1000)
  controller:
    - {}
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 describe --status | tee ~/before.txt
          terminal: worker1
          output: |-
            ClusterId:              Xk3vQ9mTRz6pYw1sLb0aBg
            LeaderId:               1
            LeaderEpoch:            1
            HighWatermark:          209
            MaxFollowerLag:         0
            MaxFollowerLagTimeMs:   0
            CurrentVoters:          [1,2,3]
            CurrentObservers:       []
    - runs:
        - command: lab kill worker$(awk '/LeaderId/ {print $2}' ~/before.txt)
          terminal: worker1
          output: "worker1: Kafka (pid 1012) killed"
      pictures:
        - lang: en
          subject: http://worker1:8048/cluster1 Events
          file: controller-3.en.webp
          width: 464
          height: 240
          text: Events; 06:41:10 18 leaders moved from broker 1 to 2; 06:41:10 Broker 1 is out of sync for 53 partitions, for example orders-0; 06:41:10 Broker 1 is fenced; 06:41:02 Node 2 leads the quorum, epoch 2; 06:41:02 Brokers respond again; 06:41:01 Node 1 no longer leads the quorum; 06:41:01 No broker responds; 06:39:59 Broker 3 has registered; 06:39:59 Broker 2 has registered; 06:39:59 Broker 1 has regis
        - lang: zh
          subject: http://worker1:8048/cluster1 事件
          file: controller-3.zh.webp
          width: 464
          height: 240
          text: 事件; 06:41:10 18 个 leader 从 broker 1 转移到 2; 06:41:10 broker 1 不再同步：53 个分区，例如 orders-0; 06:41:10 broker 1 被隔离（fenced）; 06:41:02 节点 2 当选 quorum 的 leader，epoch 2; 06:41:02 broker 恢复响应; 06:41:01 节点 1 不再是 quorum 的 leader; 06:41:01 没有 broker 响应; 06:39:59 broker 3 已注册; 06:39:59 broker 2 已注册; 06:39:59 broker 1 已注册; 06:39:59 节点 1 当选 quorum 的 leader，epoch 1
    - runs:
        - command: lab start worker$(awk '/LeaderId/ {print $2}' ~/before.txt)
          terminal: worker1
          output: "worker1: Kafka (pid 1050) started with /opt/kafka_2.13-3.8.0/config/kraft/server.properties"
  parcels:
    - {}
    - runs:
        - command: kafka-producer-perf-test.sh --topic parcels --num-records 30000 --record-size 200 --throughput 100 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 > ~/warehouse.log 2>&1 &
          terminal: worker3
          output: "[1] 1051"
    - runs:
        - command: bash ~/shipping.sh
          terminal: worker3
          output: Processed a total of 50 messages
