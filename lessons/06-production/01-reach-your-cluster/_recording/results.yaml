# The results of a real run. Do not edit them: record the lesson again.
checksum: 2a3b80c42fc3
inputs:
  commands: cb22512d1968
  files: 5a45e4ddfdb7
  setup: 6e8af5a99999
  solutions: 791790b6d2e2
steps:
  timeout:
    - {}
    - runs:
        - command: nc -zv gateway 9092
          terminal: laptop
          output: Connection to gateway 9092 port [tcp/*] succeeded!
    - runs:
        - command: echo tea | kafka-console-producer.sh --bootstrap-server gateway:9092 --topic orders --producer.config ~/producer.properties 2>&1 | tee ~/error.txt
          terminal: laptop
          output: |-
            [2027-01-01 06:42:00,119] ERROR Error when sending message to topic orders with key: null, value: 3 bytes with error: (org.apache.kafka.clients.producer.internals.ErrorLoggingCallback)
            org.apache.kafka.common.errors.TimeoutException: Expiring 1 record(s) for orders-0:3003 ms has passed since batch creation
  metadata:
    - {}
    - runs:
        - command: show-brokers gateway:9092 | tee ~/brokers.txt
          terminal: laptop
          output: |-
            broker 1 at worker1:9092
            broker 2 at worker2:9092
      pictures:
        - lang: en
          subject: frames Metadata v
          file: metadata-2.en.webp
          width: 809
          height: 191
          text: "API From → to Bytes Latency Time; Metadata v12 laptop ConsoleProducer → gateway node 55 / 159 7.3 ms 06:41:57.0; Metadata v12 gateway node → worker1 Kafka 55 / 159 4.9 ms 06:41:57.0; Metadata v12 laptop ConsoleProducer → gateway node 55 / 159 3.7 ms 06:41:57.1; Metadata v12 gateway node → worker1 Kafka 55 / 159 0.9 ms 06:41:57.1; Metadata v1 laptop show-brokers → gateway node 14 / 54 4.9 ms 06:42:"
        - lang: zh
          subject: frames Metadata v
          file: metadata-2.zh.webp
          width: 809
          height: 191
          text: "API From → to Bytes Latency Time; Metadata v12 laptop ConsoleProducer → gateway node 55 / 159 7.3 ms 06:41:57.0; Metadata v12 gateway node → worker1 Kafka 55 / 159 4.9 ms 06:41:57.0; Metadata v12 laptop ConsoleProducer → gateway node 55 / 159 3.7 ms 06:41:57.1; Metadata v12 gateway node → worker1 Kafka 55 / 159 0.9 ms 06:41:57.1; Metadata v1 laptop show-brokers → gateway node 14 / 54 4.9 ms 06:42:"
  external:
    - files:
        worker1:/home/learner/server.properties: |-
          listeners=INTERNAL://:9092,CONTROLLER://:9093
          advertised.listeners=INTERNAL://worker1:9092
          listener.security.protocol.map=INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
          inter.broker.listener.name=INTERNAL

          process.roles=broker,controller
          node.id=1
          controller.quorum.voters=1@worker1:9093
          controller.listener.names=CONTROLLER
          log.dirs=/data/kafka
          offsets.topic.replication.factor=2
          offsets.topic.num.partitions=1
          # Shorter than the default, to save you time.
          broker.heartbeat.interval.ms=500
    - runs:
        - command: lab stop worker1; lab start worker1
          terminal: laptop
          output: |-
            worker1: Kafka (pid 1008) has shut down
            worker1: Kafka (pid 1033) started with /home/learner/server.properties
    - runs:
        - command: sleep 3; show-brokers gateway:9092; echo; show-brokers gateway:19094
          terminal: laptop
          output: |-
            broker 1 at worker1:9092
            broker 2 at worker2:9092

            broker 1 at gateway:19094
