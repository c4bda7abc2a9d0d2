id: 05-windows
minutes: 30
machines: [worker1]
topics: [sales, sales-per-minute, receipts]
terminals: {producer: worker1, program: worker1, consumer: worker1}
editorFiles: [/home/learner/sales/Sales.ts]
sample:
  - {topic: sales, value: '10:00:10 tea'}
  - {topic: sales, value: '10:00:50 tea'}
  - {topic: sales, value: '10:01:05 tea'}
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  - for topic in sales sales-per-minute; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
predictions:
  late:
    measure: {check: late, number: '^10:00 tea\s+(\d+) sold'}
steps:
  minutes:
    show: [editor, program]
    watch: consumer
    checks:
      first:
        contents: {topic: sales-per-minute, match: '^10:00 tea\t2 sold$'}
      second:
        contents: {topic: sales-per-minute, match: '^10:01 tea\t1 sold$'}
    solution:
      - restart: node ~/sales/Sales.ts
        terminal: program
      - printf '10:00:10 tea\n10:00:50 tea\n10:01:05 tea\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
      - run: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic sales-per-minute --from-beginning --property print.key=true
        terminal: consumer
        keepsRunning: true
  late:
    show: ['windows:sales', program]
    watch: program
    checks:
      sent:
        contents: {topic: sales, match: '\t10:00:55 tea$'}
      unchanged:
        contents: {topic: sales-per-minute, lastOf: '10:00 tea', match: '^10:00 tea\t2 sold$'}
    solution:
      # The coffee tells the time to a program that has started again since the last step.
      - printf '10:01:10 coffee\n10:00:55 tea\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
      - until kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group sales | awk '$1 == "sales" {n++; lag += $6} END {exit !n || lag}'; do sleep 0.5; done
  grace:
    show: [editor, dryrun, consumer, 'windows:sales']
    watch: consumer
    checks:
      program:
        program:
          file: /home/learner/sales/Sales.ts
          send:
            - {topic: sales, value: '1{n}:05:50 {word5}'}
            - {topic: sales, value: '1{n}:00:30 {word6}', times: m}
            - {topic: sales, value: '1{n}:01:30 {word6}'}
          expect:
            - {topic: sales-per-minute, key: '1{n}:00 {word6}', last: '{m} sold'}
      limit:
        onlyInLab: true
        program:
          file: /home/learner/sales/Sales.ts
          send:
            - {topic: sales, value: '1{n}:06:00 {word5}'}
            - {topic: sales, value: '1{n}:00:59 {word6}'}
            - {topic: sales, value: '1{n}:01:00 {word6}'}
          expect:
            - {topic: sales-per-minute, key: '1{n}:00 {word6}', count: 0}
            - {topic: sales-per-minute, key: '1{n}:01 {word6}', last: 1 sold}
      counted:
        contents: {topic: sales-per-minute, match: '^10:04 tea\t1 sold$'}
        withinMs: 20000
      order: {code: arrivedLate}
    byHand:
      edit:
        - edit: ~/sales/Sales.ts
          changes:
            - replace: .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
              with: .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofMinutes(5)))
          java:
            - replace: ofSizeWithNoGrace(Duration.ofMinutes(1))
              with: ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofMinutes(5))
    solution:
      - byHand: edit
      - restart: node ~/sales/Sales.ts
        terminal: program
      - printf '10:05:00 tea\n10:04:30 tea\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
    ways:
      right:
        - - sed -i 's/ofSizeWithNoGrace(Duration.ofMinutes(1))/ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofMinutes(5)).advanceBy(Duration.ofSeconds(60))/' ~/sales/Sales.ts
          - pkill -f '^(node|java) .*Sales'; while pgrep -f '^(node|java) .*Sales' > /dev/null; do sleep 0.2; done; node ~/sales/Sales.ts > ~/sales/output.txt 2>&1 &
          - printf '10:05:00 tea\n10:04:30 tea\n' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
      wrong:
        - fails: limit
          commands:
            - sed -i 's/ofSizeWithNoGrace(Duration.ofMinutes(1))/ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(5))/' ~/sales/Sales.ts
        - fails: program
          commands:
            - sed -i 's/ofSizeWithNoGrace(Duration.ofMinutes(1))/ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(5))/' ~/sales/Sales.ts
  task:
    show: [editor, dryrun, consumer]
    watch: consumer
    checks:
      once:
        program:
          file: /home/learner/sales/Sales.ts
          send:
            - {topic: sales, value: '1{n}:00:10 {word5}', times: m}
            - {topic: sales, value: '1{n}:00:20 {word7}'}
            - {topic: sales, value: '1{n}:04:00 {word5}'}
            - {topic: sales, value: '1{n}:00:40 {word7}'}
            - {topic: sales, value: '1{n}:06:00 {word6}'}
            - {topic: sales, value: '1{n}:30:00 {word6}'}
          expect:
            - {topic: receipts, key: '1{n}:00 {word5}', last: '{m}*'}
            - {topic: receipts, key: '1{n}:00 {word5}', count: 1}
            - {topic: receipts, key: '1{n}:00 {word7}', last: '2*'}
            - {topic: receipts, key: '1{n}:00 {word7}', count: 1}
            - {topic: receipts, key: '1{n}:30 {word6}', count: 0}
      same:
        onlyInLab: true
        program:
          file: /home/learner/sales/Sales.ts
          send:
            - {topic: sales, value: '1{n}:05:59 {word6}'}
            - {topic: sales, value: '1{n}:00:10 {word5}', times: m}
            - {topic: sales, value: '1{n}:06:00 {word6}'}
            - {topic: sales, value: '1{n}:00:20 {word5}'}
            - {topic: sales, value: '1{n}:30:00 {word6}'}
          expect:
            - {topic: receipts, key: '1{n}:00 {word5}', last: '{m}*'}
            - {topic: receipts, key: '1{n}:00 {word5}', count: 1}
      three:
        contents: {topic: receipts, match: '^\d\d:\d\d cakes?\t3\b'}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic receipts
      - edit: ~/sales/Sales.ts
        changes:
          - replace: import {
            with: |-
              import {
                BufferConfig,
          - replace: "  StreamsBuilder,"
            with: |2-
                StreamsBuilder,
                Suppressed,
          - replace: "  .count()"
            with: |2-
                .count()
                .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
          - replace: .to('sales-per-minute');
            with: .to('receipts');
        java:
          - replace: .count()
            with: |-
              .count()
                    .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
          - replace: sales-per-minute
            with: receipts
      - restart: node ~/sales/Sales.ts
        terminal: program
      - |-
        # Three cakes in an hour without earlier sales. The fourth closes their window.
        h=$(kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic sales --from-beginning --timeout-ms 3000 2> /dev/null | awk -F ':' 'BEGIN {h = 10} h < $1 + 0 && $1 + 0 < 24 {h = $1 + 0} END {print h + 1}'); printf '%s cake\n' $h:00:01 $h:00:02 $h:00:03 $h:30:00 | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic receipts --partition 0 --offset earliest --max-messages 1
    undo:
      - pkill -f '^(node|java) .*Sales'; while pgrep -f '^(node|java) .*Sales' > /dev/null; do sleep 0.2; done
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic receipts
    ways:
      right:
        - - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic receipts
          - sed -i "s/'sales-per-minute'/'receipts'/" ~/sales/Sales.ts
          - sed -i "s/^  Duration,/  Duration, EmitStrategy,/; s/^  \.count()/  .emitStrategy(EmitStrategy.onWindowClose()).count()/; s/} sold/}/" ~/sales/Sales.ts
          - node ~/sales/Sales.ts > ~/sales/output.txt 2>&1 &
          - printf '%s cake\n' 20:00:01 20:00:02 20:00:03 20:06:00 | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
          - until kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic receipts --partition 0 --offset earliest --timeout-ms 1000 | grep -x 3; do echo '20:06:10 tea' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales; done
      wrong:
        - fails: once
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/" ~/sales/Sales.ts
        - fails: three
          commands:
            - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic receipts
            - sed -i "s/'sales-per-minute'/'receipts'/" ~/sales/Sales.ts
            - sed -i "s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))/" ~/sales/Sales.ts
            - node ~/sales/Sales.ts > ~/sales/output.txt 2>&1 &
            - printf '%s cake\n' 11:00:01 11:00:02 11:00:03 | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sales
        # Closes the window sooner, and loses late sales.
        - fails: once
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/; s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))/; s/ofMinutes(5)/ofMinutes(0)/" ~/sales/Sales.ts
        # A time limit thins out the updates, but does not make them final.
        - fails: once
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/; s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilTimeLimit(Duration.ofMinutes(1), BufferConfig.unbounded()))/" ~/sales/Sales.ts
        # Swaps the size and the grace period.
        - fails: once
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/; s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))/; s/(1), Duration.ofMinutes(5)/(5), Duration.ofMinutes(1)/" ~/sales/Sales.ts
        # Delays every receipt.
        - fails: same
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/; s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))/; s/ofMinutes(5)/ofMinutes(10)/" ~/sales/Sales.ts
        # A time limit as long as the grace period still lets late sales through.
        - fails: same
          commands:
            - sed -i "s/'sales-per-minute'/'receipts'/; s/^  Duration,/  BufferConfig, Duration, Suppressed,/; s/^  \.count()/&.suppress(Suppressed.untilTimeLimit(Duration.ofMinutes(5), BufferConfig.unbounded()))/" ~/sales/Sales.ts
