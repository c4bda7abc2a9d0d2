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
    show: [worker1, cluster]
    checks:
      shape:
        exec: kafka-topics.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic orders
        expect: {sum: 'PartitionCount: (\d+)', atLeast: 6}
        withinMs: 3000
      copies:
        topic: {name: orders, replicationFactor: 3, inSync: true}
        withinMs: 10000
      safe:
        setting: {topic: orders, name: min.insync.replicas, value: '2'}
      week:
        setting: {topic: orders, name: retention.ms, value: '259200000'}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --partitions 6 --replication-factor 3 --config min.insync.replicas=2 --config retention.ms=259200000
    undo:
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic orders
    ways:
      right:
        - - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --partitions 12 --replication-factor 3 --config min.insync.replicas=2 --config retention.ms=259200000
      wrong:
        - fails: shape
          commands:
            - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --partitions 3 --replication-factor 3 --config min.insync.replicas=2 --config retention.ms=259200000
        - fails: safe
          commands:
            - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --partitions 6 --replication-factor 3 --config min.insync.replicas=3 --config retention.ms=259200000
  load:
    show: [worker1]
    checks:
      records:
        records: {topic: orders, atLeast: 50000}
      products:
        # The last record of each partition is from the latest attempt.
        exec: |-
          cluster='--bootstrap-server worker1:9092,worker2:9092,worker3:9092'
          kafka-get-offsets.sh $cluster --topic orders | grep -v ':0$' | while IFS=: read name partition end; do
            kafka-console-consumer.sh $cluster --topic orders --partition $partition --offset $((end - 1)) --max-messages 1 --timeout-ms 2000 < /dev/null
          done | cut -c 1-40
        expect: {match: '^(cake|coffee|juice|soup|tea)$'}
    solution:
      - run: kafka-producer-perf-test.sh --topic orders --num-records 50000 --payload-file ~/shop/orders.txt --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
        timeoutMs: 120000
    undo:
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic orders
      - sleep 1; kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --partitions 6 --replication-factor 3 --config min.insync.replicas=2 --config retention.ms=259200000
    ways:
      right:
        - - awk '{line[NR] = $0} END {for (i = 0; i < 50000; i++) print line[i % NR + 1]}' ~/shop/orders.txt | kafka-console-producer.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic orders
      wrong:
        - fails: records
          commands:
            - kafka-producer-perf-test.sh --topic order --num-records 500 --payload-file ~/shop/orders.txt --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
        - fails: records
          commands:
            - kafka-producer-perf-test.sh --topic orders --num-records 5000 --payload-file ~/shop/orders.txt --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
        - fails: products
          commands:
            - kafka-producer-perf-test.sh --topic orders --num-records 50000 --record-size 5 --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
  count:
    show: [editor, worker1]
    checks:
      program:
        program:
          file: /home/learner/shop/Shop.ts
          send:
            - {topic: orders, value: '{word5}', times: n}
            - {topic: orders, value: '{word7}', times: m}
          expect:
            - {topic: sold, key: '{word5}', last: '{n}*'}
            - {topic: sold, key: '{word7}', last: '{m}*'}
      tea:
        contents: {topic: sold, match: '^tea\t\d+'}
        withinMs: 30000
      copies:
        exec: kafka-topics.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --topic sold
        expect: {sum: 'ReplicationFactor: (\d+)', atLeast: 2}
      complete:
        # Compares each product's last count with its orders. Retention may have deleted some orders.
        # After a failure, only the orders beyond the first 50,000 can have been counted twice.
        exec: &compare |-
          cluster='--bootstrap-server worker1:9092,worker2:9092,worker3:9092'
          reading="$cluster --from-beginning --timeout-ms 4000 --isolation-level read_committed"
          deleted=$(kafka-get-offsets.sh $cluster --topic orders --time -2 | awk -F: '{sum += $3} END {print sum + 0}')
          {
            kafka-console-consumer.sh $reading --topic orders
            kafka-console-consumer.sh $reading --topic sold --property print.key=true
          } | awk -F '\t' -v deleted=$deleted '
            NF == 1 {ordered[$1] += 1; orders += 1}
            NF == 2 {sold[$1] = $2 + 0}
            END {
              orders += deleted
              for (each in sold) if (0 < deleted || (each in ordered)) sum += sold[each]
              for (each in ordered) if (sold[each] + 0 < ordered[each]) short = each
              if (short != "") verdict = short " has " (sold[short] + 0) " of " ordered[short]
              else if (sum < orders) verdict = "too few"
              else if (sum == orders) verdict = "exact"
              else verdict = sum - orders <= orders - 50000 ? "some twice" : "too many"
              print (sum + 0) " counted for " orders " orders: " verdict
            }'
        expect: {match: '^[1-9].* orders: exact$'}
        onlyOnCheck: true
        withinMs: 30000
        timeoutMs: 60000
    mistakes:
      tea: {topic: {name: sold}}
      complete: {records: {topic: sold, atLeast: 1}}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic sold --partitions 1 --replication-factor 3
      - "sed -i \"s/^builder.stream.*/builder.stream('orders').groupBy((_key, product) => product).count().toStream().mapValues((count) => String(count)).to('sold');/; s/'shop'/'shop-$(date +%s)'/\" ~/shop/Shop.ts"
      - pkill -f Shop.ts; node ~/shop/Shop.ts > ~/shop/output.txt 2>&1 &
      - run: sleep 12
    undo:
      - pkill -f Shop.ts && sleep 1; true
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic sold
    ways:
      right:
        - - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic sold --partitions 3 --replication-factor 2
          - sed -i "s/^builder.stream.*/builder.stream('orders').selectKey((_key, product) => product).groupByKey().count().toStream().mapValues((count) => count + ' times').to('sold');/; s/'shop'/'shop-times'/" ~/shop/Shop.ts
          - node ~/shop/Shop.ts > ~/shop/output.txt 2>&1 &
          - sleep 10
      wrong:
        - fails: program
          commands:
            - sed -i "s/^builder.stream.*/builder.stream('orders').groupBy((_key, product) => product).count().toStream().mapValues((count) => String(count * 100)).to('sold');/; s/'shop'/'shop-cents'/" ~/shop/Shop.ts
        - fails: copies
          commands:
            - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic sold --replication-factor 1
            - sed -i "s/^builder.stream.*/builder.stream('orders').groupBy((_key, product) => product).count().toStream().mapValues((count) => String(count)).to('sold');/; s/'shop'/'shop-single'/" ~/shop/Shop.ts
            - node ~/shop/Shop.ts > ~/shop/output.txt 2>&1 &
  observe:
    show: [worker1]
    checks:
      lag:
        # Any group name is right. No line of that group, before or after, may show a lag.
        note: {file: lag.txt, match: '^(\S+) +orders +\d+ +[1-9]\d* +\d+ +0\s(?![\s\S]*^\1 +orders( +\d+){3} +[1-9])(?<!^\1 +orders( +\d+){3} +[1-9][\s\S]*)'}
    solution:
      - sleep 2; kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --all-groups | tee ~/lag.txt
    undo:
      - rm -f ~/lag.txt
    ways:
      right:
        - - kafka-consumer-groups.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --offsets --group $(grep -o 'shop-[a-z0-9]*' ~/shop/Shop.ts) > ~/lag.txt
      wrong:
        - fails: lag
          commands:
            - kafka-get-offsets.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --topic orders > ~/lag.txt
        - fails: lag
          commands:
            - kafka-consumer-groups.sh --bootstrap-server worker1:9092,worker2:9092,worker3:9092 --describe --members --group $(grep -o 'shop-[a-z0-9]*' ~/shop/Shop.ts) > ~/lag.txt
  break:
    show: [cluster, worker1]
    checks:
      more:
        records: {topic: orders, atLeast: 80000}
      epoch:
        # Counts the changes of a leader that came at most ten seconds after an order.
        exec: |-
          stamp() { grep -o 'CreateTime: [0-9]*' | awk -v kind=$1 '{print $2, kind}'; }
          {
            kafka-dump-log.sh --files $(ls /data/kafka/orders-*/*.log | grep -v delete | paste -s -d ,) | stamp order
            kafka-dump-log.sh --cluster-metadata-decoder --files /data/kafka/__cluster_metadata-0/00000000000000000000.log |
              grep 'PARTITION_CHANGE_RECORD.*"leader":[0-9]' | stamp change
          } | sort -n | awk '$2 == "order" {last = $1} $2 == "change" && $1 - last < 10000 {n += 1} END {print n + 0}'
        expect: {sum: '^(\d+)', atLeast: 1}
        withinMs: 10000
      copies:
        topic: {name: orders, replicationFactor: 3, inSync: true}
        withinMs: 45000
      complete:
        exec: *compare
        expect: {match: '^[1-9].* orders: (exact|some twice)$'}
        onlyOnCheck: true
        withinMs: 30000
        timeoutMs: 60000
    solution:
      - run: kafka-producer-perf-test.sh --topic orders --num-records 30000 --payload-file ~/shop/orders.txt --throughput 1500 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all & sleep 6; lab kill worker2; sleep 12; lab start worker2; wait %1
        timeoutMs: 180000
    ways:
      right:
        - - kafka-producer-perf-test.sh --topic orders --num-records 30000 --payload-file ~/shop/orders.txt --throughput 2000 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all & sleep 4; lab stop worker3; sleep 3; lab start worker3; wait %1
          - sleep 10
      wrong:
        - fails: more
          commands:
            - sleep 10; lab stop worker3; lab start worker3; sleep 8
        - fails: epoch
          commands:
            - kafka-producer-perf-test.sh --topic orders --num-records 30000 --payload-file ~/shop/orders.txt --throughput -1 --producer-props bootstrap.servers=worker1:9092,worker2:9092,worker3:9092 acks=all
  incident:
    show: [worker1]
    checks:
      arrived:
        contents: {topic: reports, match: '\treceipts 1 2 .* 500$'}
        withinMs: 3000
    solution:
      - kafka-configs.sh --bootstrap-server worker1:9092 --alter --topic reports --delete-config max.message.bytes
      - sleep 1; bash ~/shop/close-day.sh
    undo:
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic reports
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic reports --partitions 1 --replication-factor 3 --config max.message.bytes=1000
    ways:
      right:
        - - kafka-configs.sh --bootstrap-server worker1:9092 --alter --topic reports --add-config max.message.bytes=100000; sleep 1; bash ~/shop/close-day.sh
      wrong:
        - fails: arrived
          commands:
            - bash ~/shop/close-day.sh
        - fails: arrived
          commands:
            - kafka-configs.sh --bootstrap-server worker1:9092 --alter --topic reports --add-config max.message.bytes=1500; sleep 1; bash ~/shop/close-day.sh
