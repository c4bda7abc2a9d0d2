minutes: 30
machines: [worker1]
terminals: {producer: worker1, program: worker1, consumer: worker1}
editorFiles: [/home/learner/payments/Payments.ts]
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  - for topic in payments balances; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
predictions:
  crash:
    measure: {check: crash, number: 'ann has (\d+) yuan'}
steps:
  pay:
    show: [editor, producer, consumer, program]
    checks:
      balance:
        contents: {topic: balances, match: '^ann\t10 \w+$'}
    solution:
      - pkill -f Payments.ts; node ~/payments/Payments.ts > ~/payments/output.txt 2>&1 &
      - echo ann,10 | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic payments --property parse.key=true --property key.separator=,
  crash:
    show: [producer, consumer, program]
    checks:
      wrong:
        exec: >-
          paid=$(kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic payments --partition 0 --offset earliest --timeout-ms 2000 --property print.key=true | awk '$1 == "ann" {sum += $2} END {print sum + 0}'); kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset earliest --timeout-ms 2000 --property print.key=true | awk -v paid=$paid '$1 == "ann" {last = $2} END {print "ann has " last + 0 " yuan and has paid in " paid (paid < last + 0 ? ", which is less" : "")}'
        expect: {match: ', which is less$'}
        withinMs: 15000
    solution:
      - printf 'ann,10\nann,10\nann,10\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic payments --property parse.key=true --property key.separator=,; sleep 1; pkill -9 -f Payments.ts
      - node ~/payments/Payments.ts > ~/payments/output.txt 2>&1 &
      - sleep 9
  exactly:
    show: [editor, 'transactions:balances', producer, program]
    checks:
      right:
        exec: >-
          paid=$(kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic payments --partition 0 --offset earliest --timeout-ms 2000 --property print.key=true | awk '$1 == "bob" {sum += $2} END {print sum + 0}'); kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset earliest --timeout-ms 2000 --isolation-level read_committed --property print.key=true | awk -v paid=$paid '$1 == "bob" {last = $2} END {print "bob has " last + 0 " yuan and has paid in " paid}'
        expect: {match: '^bob has ([1-9]\d*) yuan and has paid in \1$'}
        withinMs: 40000
      transactions:
        exec: kafka-transactions.sh --bootstrap-server worker1:9092 list
        expect: {match: '^payments-\S+'}
    solution:
      - sed -i "s/'at_least_once'/'exactly_once_v2'/; s/60_000/10_000/" ~/payments/Payments.ts
      - pkill -f Payments.ts; sleep 1; node ~/payments/Payments.ts > ~/payments/output.txt 2>&1 &
      - sleep 5; printf 'bob,10\nbob,10\nbob,10\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic payments --property parse.key=true --property key.separator=,; sleep 1; pkill -9 -f Payments.ts
      - node ~/payments/Payments.ts > ~/payments/output.txt 2>&1 &
      - until kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset earliest --timeout-ms 2000 --isolation-level read_committed --property print.key=true 2> /dev/null | grep ^bob; do sleep 2; done
  task:
    show: ['transactions:balances', producer, consumer]
    checks:
      once:
        exec: >-
          saved=$(grep -oE '[0-9]+' ~/bob.txt) || exit;
          valid=$(kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset earliest --timeout-ms 3000 --isolation-level read_committed --property print.key=true | awk '$1 == "bob" {print $2}');
          echo bob.txt: $saved, committed: $valid
        expect: {match: '^bob\.txt: (.+), committed: \1$'}
    mistakes:
      once: {file: /home/learner/bob.txt, expect: {match: '(\d\b[\s\S]*){4}'}}
    solution:
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --from-beginning --timeout-ms 3000 --isolation-level read_committed --property print.key=true | grep ^bob > ~/bob.txt
    undo:
      - rm -f ~/bob.txt
    ways:
      right:
        - - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --isolation-level read_committed | awk '$1 == "bob" {print $2}' > ~/bob.txt
      wrong:
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true | grep ^bob > ~/bob.txt
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --isolation-level read_committed > ~/bob.txt || true
