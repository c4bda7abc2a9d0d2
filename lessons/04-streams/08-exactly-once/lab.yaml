id: 07-exactly-once
minutes: 30
machines: [worker1]
topics: [payments, balances]
terminals: {producer: worker1, program: worker1, consumer: worker1}
editorFiles: [/home/learner/payments/Payments.ts]
timeline: transactions
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  - for topic in payments balances; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
predictions:
  crash:
    measure: {check: crash, number: 'balance=(\d+)'}
steps:
  pay:
    show: [editor, program]
    watch: consumer
    checks:
      balance:
        contents: {topic: balances, match: '^ann\t10 \w+$'}
    solution:
      - restart: node ~/payments/Payments.ts
        terminal: program
      - echo ann,10 | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic payments --property parse.key=true --property key.separator=,
      - run: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --from-beginning --property print.key=true
        terminal: consumer
        keepsRunning: true
  crash:
    show: [consumer]
    watch: consumer
    checks:
      wrong: {code: annHasTooMuch, withinMs: 25000}
    solution:
      - |-
        end=$(kafka-get-offsets.sh --bootstrap-server worker1:9092 --topic balances | cut -d: -f3)
        printf 'ann,10\nann,10\nann,10\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic payments --property parse.key=true --property key.separator=,
        kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset $end --max-messages 3
        pkill -9 -f '^(node|java) .*Payments'
      - run: node ~/payments/Payments.ts
        terminal: program
        keepsRunning: true
  exactly:
    show: [editor, program, 'transactions:balances']
    results: [~/payments/output.txt]
    checks:
      right: {code: bobIsExact}
      transactions: {code: usesTransactions}
      aborted: {code: hasAbortedBalances}
    byHand:
      edit:
        - edit: ~/payments/Payments.ts
          changes:
            - replace: "'processing.guarantee': 'at_least_once',"
              with: "'processing.guarantee': 'exactly_once_v2',"
            - replace: "'commit.interval.ms': 60_000,"
              with: "'commit.interval.ms': 10_000,"
          java:
            - replace: at_least_once
              with: exactly_once_v2
            - replace: 60_000);
              with: 10_000);
    solution:
      - byHand: edit
      - pkill -f '^(node|java) .*Payments'; while pgrep -f '^(node|java) .*Payments' > /dev/null; do sleep 0.2; done
      # The first commit comes ten seconds after the program has joined. If the kill is later, this repeats.
      - |-
        while true; do
          node ~/payments/Payments.ts > ~/payments/output.txt 2>&1 &
          bash ~/payments/pay-and-crash.sh
          kafka-transactions.sh --bootstrap-server worker1:9092 list | grep Ongoing && break
        done
      - run: node ~/payments/Payments.ts
        terminal: program
        keepsRunning: true
    undo:
      # A payment that was counted twice stays in the balance, so all accounts start again.
      - |-
        if kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic payments --partition 0 --offset 0 --timeout-ms 1000 --property print.key=true 2> /dev/null | grep -q ^bob; then
          pkill -9 -f '^(node|java) .*Payments'
          kafka-streams-application-reset.sh --bootstrap-server worker1:9092 --application-id payments --force
          rm -rf /tmp/kafka-streams/payments
          kafka-topics.sh --bootstrap-server worker1:9092 --delete --topic 'payments|balances'
          for topic in payments balances; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
        fi
  task:
    show: ['transactions:balances', producer]
    results: [~/bob.txt]
    checks:
      once: {code: listsCommittedBalances}
    mistakes:
      once: {code: listsTooMany}
    solution:
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --from-beginning --timeout-ms 3000 --isolation-level read_committed --property print.key=true --property print.offset=true | grep bob > ~/bob.txt
    undo:
      - rm -f ~/bob.txt
    ways:
      right:
        - - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --property print.offset=true --consumer-property isolation.level=read_committed | awk '$2 == "bob" {print $3, $1}' > ~/bob.txt
      wrong:
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --property print.offset=true | grep bob > ~/bob.txt
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --property print.offset=true --isolation-level read_committed > ~/bob.txt || true
        # Types the final balance.
        - fails: once
          commands:
            - echo 'bob 30 yuan' > ~/bob.txt
        # Removes the duplicates, and so lists the aborted records.
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true --property print.offset=true | grep bob | awk '!seen[$3]++' > ~/bob.txt
        # The same without offsets.
        - fails: once
          commands:
            - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic balances --partition 0 --offset 0 --timeout-ms 3000 --property print.key=true | grep bob | sort -u > ~/bob.txt
