# The results of a real run. Do not edit them: record the lesson again.
checksum: ededdc587fbd
inputs:
  commands: 2d5683c166a3
  files: d5d7f7099e99
  setup: 548222c22d8b
  solutions: 6e0ad2f2c1ce
steps:
  ensemble:
    - files:
        worker1:/opt/kafka_2.13-3.8.0/config/zookeeper.properties: |-
          # One of three ZooKeeper servers. Its own number is in the file myid in dataDir.
          dataDir=/data/zookeeper
          clientPort=2181

          server.1=worker1:2888:3888
          server.2=worker2:2888:3888
          server.3=worker3:2888:3888

          # ZooKeeper's unit of time, in milliseconds. The two limits are in ticks.
          tickTime=2000
          initLimit=10
          syncLimit=5

          # Allows commands such as stat and mntr. Monitors need them.
          4lw.commands.whitelist=*
    - runs:
        - command: for n in 1 2 3; do ssh worker$n "mkdir -p /data/zookeeper; echo $n > /data/zookeeper/myid"; done
          terminal: worker1
          output: ""
    - runs:
        - command: for n in 1 2 3; do ssh worker$n zookeeper-server-start.sh -daemon $KAFKA_HOME/config/zookeeper.properties; done
          terminal: worker1
          output: ""
    - runs:
        - command: for n in 1 2 3; do echo srvr | nc worker$n 2181 | grep -E 'Mode|not'; done
          terminal: worker1
          output: |-
            Mode: leader
            Mode: follower
            Mode: follower
  brokers:
    - files:
        worker1:/opt/kafka_2.13-3.8.0/config/server.properties: |-
          # One of three brokers in ZooKeeper mode. There is no process.roles.
          broker.id=1
          zookeeper.connect=worker1:2181,worker2:2181,worker3:2181
          zookeeper.connection.timeout.ms=60000
          # The default is 18000.
          zookeeper.session.timeout.ms=6000

          listeners=PLAINTEXT://:9092
          advertised.listeners=PLAINTEXT://worker1:9092
          log.dirs=/data/kafka-zk
    - runs:
        - command: for n in 1 2 3; do ssh worker$n kafka-server-start.sh -daemon $KAFKA_HOME/config/server.properties; done
          terminal: worker1
          output: ""
    - runs:
        - command: until [ $(kafka-broker-api-versions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 2> /dev/null | grep -c '(id:') = 3 ]; do sleep 1; done
          terminal: worker1
          output: ""
    - runs:
        - command: zookeeper-shell.sh worker1:2181 ls /brokers/ids
          terminal: worker1
          output: |-
            Connecting to worker1:2181

            WATCHER::

            WatchedEvent state:SyncConnected type:None path:null
            [1, 2, 3]
    - runs:
        - command: zookeeper-shell.sh worker1:2181 get -s /controller
          terminal: worker1
          output: |-
            Connecting to worker1:2181

            WATCHER::

            WatchedEvent state:SyncConnected type:None path:null
            {"version":2,"brokerid":3,"timestamp":"1798785599405","kraftControllerEpoch":-1}
            cZxid = 0x100000029
            ctime = Fri Jan 01 06:39:59 UTC 2027
            mZxid = 0x100000029
            mtime = Fri Jan 01 06:39:59 UTC 2027
            pZxid = 0x100000029
            cversion = 0
            dataVersion = 0
            aclVersion = 0
            ephemeralOwner = 0x1a2cff9c2260001
            dataLength = 80
            numChildren = 0
  topic:
    - {}
    - runs:
        - command: kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic orders --partitions 3 --replication-factor 3
          terminal: worker1
          output: Created topic orders.
    - runs:
        - command: zookeeper-shell.sh worker1:2181 get /brokers/topics/orders
          terminal: worker1
          output: |-
            Connecting to worker1:2181

            WATCHER::

            WatchedEvent state:SyncConnected type:None path:null
            {"partitions":{"0":[2,3,1],"1":[3,1,2],"2":[1,2,3]},"topic_id":"BDHESiJPRf-28S90tza40g","adding_replicas":{},"removing_replicas":{},"version":3}
    - runs:
        - command: zookeeper-shell.sh worker1:2181 get /brokers/topics/orders/partitions/0/state
          terminal: worker1
          output: |-
            Connecting to worker1:2181

            WATCHER::

            WatchedEvent state:SyncConnected type:None path:null
            {"controller_epoch":1,"leader":2,"version":1,"leader_epoch":0,"isr":[2,3,1]}
  failover:
    - files:
        worker1:/home/learner/failover.sh: |-
          #!/bin/bash
          # Kills the controller and measures the time until a setting can be changed again.
          # Then starts the killed broker again.
          all=worker1:9092,worker2:9092,worker3:9092
          until [ $(kafka-broker-api-versions.sh --bootstrap-server $all 2> /dev/null | grep -c '(id:') = 3 ]; do sleep 1; done

          if jps | grep -q QuorumPeerMain; then
            mode=ZooKeeper
            id=$(zookeeper-shell.sh worker1:2181 get /controller | grep -o '"brokerid":[0-9]*' | cut -d : -f 2)
          else
            mode=KRaft
            id=$(kafka-metadata-quorum.sh --bootstrap-server $all describe --status | awk '/LeaderId/ {print $2}')
          fi
          [ -n "$id" ] || { echo 'There is no controller. Try again in a few seconds.'; exit 1; }

          lab kill worker$id
          from=$(date +%s%3N)
          if kafka-configs.sh --bootstrap-server worker$((id % 3 + 1)):9092 --alter --topic orders --add-config retention.ms=3600000; then
            ms=$(($(date +%s%3N) - from))
            echo "$mode: a new controller responded after $((ms / 1000)).$((ms % 1000 / 100)) s" | tee -a ~/failover.txt
          fi
          lab start worker$id
    - runs:
        - command: bash ~/failover.sh
          terminal: worker1
          output: |-
            worker3: Kafka (pid 1033) killed
            Completed updating config for topic orders.
            ZooKeeper: a new controller responded after 6.0 s
            worker3: Kafka (pid 1051) started with /opt/kafka_2.13-3.8.0/config/server.properties
      pictures:
        - lang: en
          subject: cluster
          file: failover-3.en.webp
          width: 832
          height: 296
          text: "Broker 2 is the controller, epoch 2. ZooKeeper has elected it.; Last election: 5.7 s without a leader; 3 of 3 brokers active · 3 partitions, all in sync · 0 records/s written · Brokers and partitions as reported by worker2.; 06:40:34.8 3 partitions (orders-0 …): 3 is in sync again; worker1; Kafka 1025 · server.properties; Node 1 · broker active; Kill; Stop; Start; Cut off; worker2; Kafka 1029 · se"
        - lang: zh
          subject: cluster
          file: failover-3.zh.webp
          width: 832
          height: 296
          text: "Broker 2 is the controller, epoch 2. ZooKeeper has elected it.; Last election: 5.7 s without a leader; 3 of 3 brokers active · 3 partitions, all in sync · 0 records/s written · Brokers and partitions as reported by worker2.; 06:40:34.8 3 partitions (orders-0 …): 3 is in sync again; worker1; Kafka 1025 · server.properties; Node 1 · broker active; Kill; Stop; Start; Cut off; worker2; Kafka 1029 · se"
    - runs:
        - command: zookeeper-shell.sh worker1:2181 get /controller_epoch
          terminal: worker1
          output: |-
            Connecting to worker1:2181

            WATCHER::

            WatchedEvent state:SyncConnected type:None path:null
            2
  kraft:
    - {}
    - runs:
        - command: lab stop worker1 worker2 worker3; for n in 1 2 3; do ssh worker$n zookeeper-server-stop.sh; done
          terminal: worker1
          output: |-
            worker1: Kafka (pid 1025) has shut down
            worker2: Kafka (pid 1029) has shut down
            worker3: Kafka (pid 1051) has shut down
    - runs:
        - command: for n in 1 2 3; do ssh worker$n kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/server.properties; done
          terminal: worker1
          output: |-
            Formatting /data/kafka with metadata.version 3.8-IV0.
            Formatting /data/kafka with metadata.version 3.8-IV0.
            Formatting /data/kafka with metadata.version 3.8-IV0.
    - runs:
        - command: for n in 1 2 3; do ssh worker$n kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties; done
          terminal: worker1
          output: ""
    - runs:
        - command: until [ $(kafka-broker-api-versions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 2> /dev/null | grep -c '(id:') = 3 ]; do sleep 1; done
          terminal: worker1
          output: ""
    - runs:
        - command: kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic orders --partitions 3 --replication-factor 3
          terminal: worker1
          output: Created topic orders.
    - runs:
        - command: kafka-dump-log.sh --cluster-metadata-decoder --files /data/kafka/__cluster_metadata-0/00000000000000000000.log | grep -E 'TOPIC_RECORD|PARTITION_RECORD'
          terminal: worker1
          output: |-
            | offset: 30 CreateTime: 1798785676569 keySize: -1 valueSize: 27 sequence: -1 headerKeys: [] payload: {"type":"TOPIC_RECORD","version":0,"data":{"name":"orders","topicId":"cy2-JRvDTOmXV8UqwRNpaw"}}
            | offset: 31 CreateTime: 1798785676569 keySize: -1 valueSize: 113 sequence: -1 headerKeys: [] payload: {"type":"PARTITION_RECORD","version":1,"data":{"partitionId":0,"topicId":"cy2-JRvDTOmXV8UqwRNpaw","replicas":[1,2,3],"isr":[1,2,3],"removingReplicas":[],"addingReplicas":[],"leader":1,"leaderEpoch":0,"partitionEpoch":0,"directories":["SHzHiaJuQ524xUD8xylbAA","oxFQdIW3T-usQ8OTknRDYQ","2VAiCJ_NRxyhBM7OdefWYg"]}}
            | offset: 32 CreateTime: 1798785676569 keySize: -1 valueSize: 113 sequence: -1 headerKeys: [] payload: {"type":"PARTITION_RECORD","version":1,"data":{"partitionId":1,"topicId":"cy2-JRvDTOmXV8UqwRNpaw","replicas":[2,3,1],"isr":[2,3,1],"removingReplicas":[],"addingReplicas":[],"leader":2,"leaderEpoch":0,"partitionEpoch":0,"directories":["oxFQdIW3T-usQ8OTknRDYQ","2VAiCJ_NRxyhBM7OdefWYg","SHzHiaJuQ524xUD8xylbAA"]}}
            | offset: 33 CreateTime: 1798785676569 keySize: -1 valueSize: 113 sequence: -1 headerKeys: [] payload: {"type":"PARTITION_RECORD","version":1,"data":{"partitionId":2,"topicId":"cy2-JRvDTOmXV8UqwRNpaw","replicas":[3,1,2],"isr":[3,1,2],"removingReplicas":[],"addingReplicas":[],"leader":3,"leaderEpoch":0,"partitionEpoch":0,"directories":["2VAiCJ_NRxyhBM7OdefWYg","SHzHiaJuQ524xUD8xylbAA","oxFQdIW3T-usQ8OTknRDYQ"]}}
  compare:
    - {}
    - runs:
        - command: bash ~/failover.sh
          terminal: worker1
          output: |-
            worker1: Kafka (pid 1074) killed
            Completed updating config for topic orders.
            KRaft: a new controller responded after 1.5 s
            worker1: Kafka (pid 1095) started with /opt/kafka_2.13-3.8.0/config/kraft/server.properties
    - runs:
        - command: cat ~/failover.txt
          terminal: worker1
          output: |-
            ZooKeeper: a new controller responded after 6.0 s
            KRaft: a new controller responded after 1.5 s
