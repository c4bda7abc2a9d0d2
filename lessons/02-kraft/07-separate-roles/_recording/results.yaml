# The results of a real run. Do not edit them: record the lesson again.
checksum: 4387b21ea2a6
inputs:
  commands: 89252129726e
  files: 07b33aea0bde
  setup: ca3e037d8be5
  solutions: a06195a5d387
steps:
  brokers:
    - files:
        worker1:/opt/kafka_2.13-3.8.0/config/kraft/broker.properties: |-
          # A node that is only a broker; its controller runs elsewhere.

          process.roles=broker
          node.id=2
          controller.quorum.voters=1@localhost:9093

          # Clients come in here; a broker has no controller listener.
          listeners=PLAINTEXT://localhost:9092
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

          log.dirs=/tmp/kraft-broker-logs
          num.partitions=1
          num.recovery.threads.per.data.dir=1

          # One broker: internal topics cannot have more than one replica.
          offsets.topic.replication.factor=1
          transaction.state.log.replication.factor=1
          transaction.state.log.min.isr=1

          log.retention.hours=168
          log.segment.bytes=1073741824
          log.retention.check.interval.ms=300000
        worker2:/opt/kafka_2.13-3.8.0/config/kraft/broker.properties: |-
          # A node that is only a broker; its controller runs elsewhere.

          process.roles=broker
          node.id=2
          controller.quorum.voters=1@localhost:9093

          # Clients come in here; a broker has no controller listener.
          listeners=PLAINTEXT://localhost:9092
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

          log.dirs=/tmp/kraft-broker-logs
          num.partitions=1
          num.recovery.threads.per.data.dir=1

          # One broker: internal topics cannot have more than one replica.
          offsets.topic.replication.factor=1
          transaction.state.log.replication.factor=1
          transaction.state.log.min.isr=1

          log.retention.hours=168
          log.segment.bytes=1073741824
          log.retention.check.interval.ms=300000
        worker3:/opt/kafka_2.13-3.8.0/config/kraft/broker.properties: |-
          # A node that is only a broker; its controller runs elsewhere.

          process.roles=broker
          node.id=2
          controller.quorum.voters=1@localhost:9093

          # Clients come in here; a broker has no controller listener.
          listeners=PLAINTEXT://localhost:9092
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

          log.dirs=/tmp/kraft-broker-logs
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
        - command: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/broker.properties; kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/broker.properties
          terminal: worker1
          label: worker1
          output: Formatting /data/broker with metadata.version 3.8-IV0.
        - command: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/broker.properties; kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/broker.properties
          terminal: worker2
          label: worker2
          output: Formatting /data/broker with metadata.version 3.8-IV0.
        - command: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/broker.properties; kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/broker.properties
          terminal: worker3
          label: worker3
          output: Formatting /data/broker with metadata.version 3.8-IV0.
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 describe --status
          terminal: worker1
          output: |-
            ClusterId:              Xk3vQ9mTRz6pYw1sLb0aBg
            LeaderId:               1
            LeaderEpoch:            2
            HighWatermark:          99
            MaxFollowerLag:         0
            MaxFollowerLagTimeMs:   0
            CurrentVoters:          [1,2,3]
            CurrentObservers:       [11,12,13]
  move:
    - {}
    - runs:
        - command: echo '{"version":1,"topics":[{"topic":"orders"}]}' > ~/topics.json
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-reassign-partitions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --generate --topics-to-move-json-file ~/topics.json --broker-list 11,12,13 | tee ~/proposal.txt | tail -n 1 > ~/plan.json
          terminal: worker1
          output: ""
    - runs:
        - command: cat ~/proposal.txt
          terminal: worker1
          output: |-
            Current partition replica assignment
            {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3],"log_dirs":["any","any","any"]},{"topic":"orders","partition":1,"replicas":[2,3,1],"log_dirs":["any","any","any"]},{"topic":"orders","partition":2,"replicas":[3,1,2],"log_dirs":["any","any","any"]},{"topic":"orders","partition":3,"replicas":[1,2,3],"log_dirs":["any","any","any"]},{"topic":"orders","partition":4,"replicas":[2,3,1],"log_dirs":["any","any","any"]},{"topic":"orders","partition":5,"replicas":[3,1,2],"log_dirs":["any","any","any"]}]}

            Proposed partition reassignment configuration
            {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[12,11,13],"log_dirs":["any","any","any"]},{"topic":"orders","partition":1,"replicas":[13,12,11],"log_dirs":["any","any","any"]},{"topic":"orders","partition":2,"replicas":[11,13,12],"log_dirs":["any","any","any"]},{"topic":"orders","partition":3,"replicas":[12,13,11],"log_dirs":["any","any","any"]},{"topic":"orders","partition":4,"replicas":[13,11,12],"log_dirs":["any","any","any"]},{"topic":"orders","partition":5,"replicas":[11,12,13],"log_dirs":["any","any","any"]}]}
    - runs:
        - command: kafka-reassign-partitions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --execute --reassignment-json-file ~/plan.json
          terminal: worker1
          output: |-
            Current partition replica assignment

            {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3],"log_dirs":["any","any","any"]},{"topic":"orders","partition":1,"replicas":[2,3,1],"log_dirs":["any","any","any"]},{"topic":"orders","partition":2,"replicas":[3,1,2],"log_dirs":["any","any","any"]},{"topic":"orders","partition":3,"replicas":[1,2,3],"log_dirs":["any","any","any"]},{"topic":"orders","partition":4,"replicas":[2,3,1],"log_dirs":["any","any","any"]},{"topic":"orders","partition":5,"replicas":[3,1,2],"log_dirs":["any","any","any"]}]}

            Save this to use as the --reassignment-json-file option during rollback
            Successfully started partition reassignments for orders-0,orders-1,orders-2,orders-3,orders-4,orders-5
    - runs:
        - command: kafka-reassign-partitions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --verify --reassignment-json-file ~/plan.json
          terminal: worker1
          output: |-
            Status of partition reassignment:
            Reassignment of partition orders-0 is completed.
            Reassignment of partition orders-1 is completed.
            Reassignment of partition orders-2 is completed.
            Reassignment of partition orders-3 is completed.
            Reassignment of partition orders-4 is completed.
            Reassignment of partition orders-5 is completed.

            Clearing broker-level throttles on brokers 1,2,3,11,12,13
            Clearing topic-level throttles on topic orders
    - runs:
        - command: kafka-topics.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic orders
          terminal: worker1
          output: |-
            Topic: orders   TopicId: Gmmf8Qd_QvySF3jH8_jIRg PartitionCount: 6       ReplicationFactor: 3    Configs: min.insync.replicas=2,segment.bytes=1073741824
                    Topic: orders   Partition: 0    Leader: 12      Replicas: 12,11,13      Isr: 12,11,13   Elr:    LastKnownElr:
                    Topic: orders   Partition: 1    Leader: 13      Replicas: 13,12,11      Isr: 12,11,13   Elr:    LastKnownElr:
                    Topic: orders   Partition: 2    Leader: 11      Replicas: 11,13,12      Isr: 11,13,12   Elr:    LastKnownElr:
                    Topic: orders   Partition: 3    Leader: 12      Replicas: 12,13,11      Isr: 12,13,11   Elr:    LastKnownElr:
                    Topic: orders   Partition: 4    Leader: 13      Replicas: 13,11,12      Isr: 12,11,13   Elr:    LastKnownElr:
                    Topic: orders   Partition: 5    Leader: 11      Replicas: 11,12,13      Isr: 11,12,13   Elr:    LastKnownElr:
  controllers:
    - files:
        worker1:/opt/kafka_2.13-3.8.0/config/kraft/controller.properties: |-
          # A node that is only a controller: it votes and keeps the metadata, clients never talk to it.

          process.roles=controller
          node.id=1
          controller.quorum.voters=1@localhost:9093

          listeners=CONTROLLER://:9093
          controller.listener.names=CONTROLLER
          #listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL

          num.network.threads=3
          num.io.threads=8
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600

          log.dirs=/tmp/kraft-controller-logs
          num.partitions=1
          num.recovery.threads.per.data.dir=1

          # One broker: internal topics cannot have more than one replica.
          offsets.topic.replication.factor=1
          transaction.state.log.replication.factor=1
          transaction.state.log.min.isr=1

          log.retention.hours=168
          log.segment.bytes=1073741824
          log.retention.check.interval.ms=300000
        worker2:/opt/kafka_2.13-3.8.0/config/kraft/controller.properties: |-
          # A node that is only a controller: it votes and keeps the metadata, clients never talk to it.

          process.roles=controller
          node.id=1
          controller.quorum.voters=1@localhost:9093

          listeners=CONTROLLER://:9093
          controller.listener.names=CONTROLLER
          #listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL

          num.network.threads=3
          num.io.threads=8
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600

          log.dirs=/tmp/kraft-controller-logs
          num.partitions=1
          num.recovery.threads.per.data.dir=1

          # One broker: internal topics cannot have more than one replica.
          offsets.topic.replication.factor=1
          transaction.state.log.replication.factor=1
          transaction.state.log.min.isr=1

          log.retention.hours=168
          log.segment.bytes=1073741824
          log.retention.check.interval.ms=300000
        worker3:/opt/kafka_2.13-3.8.0/config/kraft/controller.properties: |-
          # A node that is only a controller: it votes and keeps the metadata, clients never talk to it.

          process.roles=controller
          node.id=1
          controller.quorum.voters=1@localhost:9093

          listeners=CONTROLLER://:9093
          controller.listener.names=CONTROLLER
          #listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL

          num.network.threads=3
          num.io.threads=8
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600

          log.dirs=/tmp/kraft-controller-logs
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
        - command: kafka-server-stop.sh --node-id=1; while jps -m | grep -q server.properties; do sleep 0.5; done
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/controller.properties
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9094,worker2:9094,worker3:9094 describe --replication
          terminal: worker1
          output: |-
            NodeId  LogEndOffset    Lag     LastFetchTimestamp      LastCaughtUpTimestamp   Status
            2       235             0       1798784809275           1798784809275           Leader
            1       235             0       1798784809138           1798784809138           Follower
            3       235             0       1798784809113           1798784809113           Follower
            12      235             0       1798784809132           1798784809132           Observer
            11      235             0       1798784809132           1798784809132           Observer
            13      235             0       1798784809138           1798784809138           Observer
    - runs:
        - command: kafka-server-stop.sh --node-id=2; while jps -m | grep -q server.properties; do sleep 0.5; done; kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/controller.properties
          terminal: worker2
          output: ""
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9094,worker2:9094,worker3:9094 describe --replication
          terminal: worker1
          output: |-
            NodeId  LogEndOffset    Lag     LastFetchTimestamp      LastCaughtUpTimestamp   Status
            1       260             0       1798784822548           1798784822548           Leader
            2       260             0       1798784822307           1798784822307           Follower
            3       260             0       1798784822307           1798784822307           Follower
            11      260             0       1798784822313           1798784822313           Observer
            13      260             0       1798784822307           1798784822307           Observer
            12      260             0       1798784822315           1798784822315           Observer
    - runs:
        - command: kafka-server-stop.sh --node-id=3; while jps -m | grep -q server.properties; do sleep 0.5; done; kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/controller.properties
          terminal: worker3
          output: ""
    - runs:
        - command: kafka-metadata-quorum.sh --bootstrap-server worker1:9094,worker2:9094,worker3:9094 describe --replication
          terminal: worker1
          output: |-
            NodeId  LogEndOffset    Lag     LastFetchTimestamp      LastCaughtUpTimestamp   Status
            1       291             0       1798784836754           1798784836754           Leader
            2       291             0       1798784836683           1798784836683           Follower
            3       291             0       1798784836729           1798784836729           Follower
            11      291             0       1798784836729           1798784836729           Observer
            13      291             0       1798784836729           1798784836729           Observer
            12      291             0       1798784836730           1798784836730           Observer
  retire:
    - {}
    - runs:
        - command: kafka-metadata-shell.sh --snapshot /data/kafka/__cluster_metadata-0/00000000000000000000.log ls /image/cluster/brokers
          terminal: worker1
          output: |-
            1
            11
            12
            13
            2
            3
    - runs:
        - command: for id in 1 2 3; do kafka-cluster.sh unregister --bootstrap-server worker1:9094,worker2:9094,worker3:9094 --id $id; done
          terminal: worker1
          output: |-
            Broker 1 is no longer registered.
            Broker 2 is no longer registered.
            Broker 3 is no longer registered.
    - runs:
        - command: kafka-dump-log.sh --cluster-metadata-decoder --files /data/kafka/__cluster_metadata-0/00000000000000000000.log | grep UNREGISTER_BROKER_RECORD
          terminal: worker1
          output: |-
            | offset: 313 CreateTime: 1798784847987 keySize: -1 valueSize: 16 sequence: -1 headerKeys: [] payload: {"type":"UNREGISTER_BROKER_RECORD","version":0,"data":{"brokerId":1,"brokerEpoch":8}}
            | offset: 318 CreateTime: 1798784849818 keySize: -1 valueSize: 16 sequence: -1 headerKeys: [] payload: {"type":"UNREGISTER_BROKER_RECORD","version":0,"data":{"brokerId":2,"brokerEpoch":9}}
            | offset: 322 CreateTime: 1798784851364 keySize: -1 valueSize: 16 sequence: -1 headerKeys: [] payload: {"type":"UNREGISTER_BROKER_RECORD","version":0,"data":{"brokerId":3,"brokerEpoch":17}}
    - runs:
        - command: rm -rf /data/kafka/orders-*
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-get-offsets.sh --bootstrap-server worker1:9094,worker2:9094,worker3:9094 --topic orders
          terminal: worker1
          output: |-
            orders:0:0
            orders:1:2697
            orders:2:0
            orders:3:0
            orders:4:2303
            orders:5:0
