minutes: 45
machines: [worker1, worker2, worker3]
preset: 03-kraft/three-nodes
editorFiles: [/home/learner/shop/Shop.ts]
panels: [cluster]
start:
  - run: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/server.properties
    machine: worker1
  - run: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/server.properties
    machine: worker2
  - run: kafka-storage.sh format --ignore-formatted -t Xk3vQ9mTRz6pYw1sLb0aBg -c $KAFKA_HOME/config/kraft/server.properties
    machine: worker3
  - run: kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
    machine: worker1
  - run: kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
    machine: worker2
  - run: kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
    machine: worker3
  - run: until [ $(kafka-broker-api-versions.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 | grep -c '(id:') = 3 ]; do sleep 1; done
    timeoutMs: 90000
  - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic reports --partitions 1 --replication-factor 3 --config max.message.bytes=1000
predictions:
  pause:
    measure: {cluster: pause}
steps:
  design:
    checks:
      shape:
        topic: {name: orders, partitions: 6, replicationFactor: 3, inSync: true}
        withinMs: 10000
      safe:
        exec: kafka-configs.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic orders --all
        expect: {match: '^\s*min\.insync\.replicas=2\b'}
      week:
        exec: kafka-configs.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic orders --all
        expect: {match: '^\s*retention\.ms=259200000\b'}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic orders --partitions 6 --replication-factor 3 --config min.insync.replicas=2 --config retention.ms=259200000
  load:
    checks:
      records:
        records: {topic: orders, atLeast: 50000}
    solution:
      - run: kafka-producer-perf-test.sh --topic orders --num-records 50000 --payload-file ~/shop/orders.txt --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
        timeoutMs: 120000
  count:
    checks:
      tea:
        contents: {topic: sold, match: '^tea\t\d+$'}
        withinMs: 30000
      copies:
        topic: {name: sold, replicationFactor: 3}
      complete: &complete
        exec: 'orders=$(kafka-get-offsets.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic orders | awk -F: ''{sum += $3} END {print sum + 0}''); timeout 8 kafka-console-consumer.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic sold --from-beginning --timeout-ms 3000 --property print.key=true | awk -v orders=$orders ''{last[$1] = $2} END {for (each in last) sum += last[each]; print sum + 0 " of " orders " orders are counted" (orders <= sum + 0 ? ": complete" : "")}'''
        expect: {match: '^[1-9]\d{4,} of \d+ orders are counted: complete$'}
        withinMs: 30000
        timeoutMs: 30000
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic sold --partitions 1 --replication-factor 3
      - "sed -i \"s/^builder.stream.*/builder.stream('orders').groupBy((_key, product) => product).count().toStream().mapValues((count) => String(count)).to('sold');/\" ~/shop/Shop.ts"
      - pkill -f Shop.ts; node ~/shop/Shop.ts > ~/shop/output.txt 2>&1 &
      - run: sleep 12
  observe:
    checks:
      lag:
        note: {file: lag.txt, match: '^shop\s+orders\s+\d+\s+[1-9]\d*\s+\d+\s+0\s'}
    solution:
      - sleep 2; kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group shop | tee ~/lag.txt
  break:
    checks:
      more:
        records: {topic: orders, atLeast: 80000}
      epoch:
        exec: kafka-topics.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic orders > /dev/null; cat /data/kafka/orders-*/leader-epoch-checkpoint | awk 'NF == 2 && 0 < $1 && 0 < $2 {changes += 1} END {print changes + 0 " changes of a leader while orders came in"}'
        expect: {match: '^[1-9]\d* changes'}
        withinMs: 20000
      copies:
        topic: {name: orders, replicationFactor: 3, inSync: true}
        withinMs: 45000
      complete: *complete
    solution:
      - run: kafka-producer-perf-test.sh --topic orders --num-records 30000 --payload-file ~/shop/orders.txt --throughput 1500 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all & sleep 6; lab kill worker2; sleep 12; lab start worker2; wait %1
        timeoutMs: 180000
      - run: sleep 10
  incident:
    checks:
      arrived:
        contents: {topic: reports, match: '\treceipts 1 2 .* 500$'}
    solution:
      - kafka-configs.sh --bootstrap-server worker1:9092 --alter --topic reports --delete-config max.message.bytes
      - sleep 1; bash ~/shop/close-day.sh
