minutes: 20
machines: [worker1]
topics: [visits, page-views, unique-visitors, busy-visitors]
terminals: {producer: worker1, program: worker1, consumer: worker1}
editorFiles: [/home/learner/visits/Visits.ts]
sample:
  - {topic: visits, key: ann, value: /home}
  - {topic: visits, key: bob, value: /home}
  - {topic: visits, key: ann, value: /tea}
  - {topic: visits, key: ann, value: /home}
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  - for topic in visits page-views unique-visitors; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
  # The first request for a group creates __consumer_offsets. On a slow computer, the lesson's first consumer would time out meanwhile.
  - kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group visits > /dev/null 2>&1 || true
predictions:
  again:
    measure: {check: again, number: 'total of (\d+)'}
steps:
  batch:
    show: [producer, 'topic:visits']
    results: [~/report.txt]
    checks:
      arrived:
        contents: {topic: visits, match: '^cleo\t/contact$'}
      counted:
        file: /home/learner/report.txt
        expect: {match: '^\s*\d+ /home$'}
    solution: text
  again:
    show: [producer, 'topic:visits']
    results: [~/again.txt]
    checks:
      arrived:
        contents: {topic: visits, match: '^dan\t/home$'}
      read:
        file: /home/learner/again.txt
        expect: {match: 'total of (9|\d\d+) messages'}
    solution: text
  stream:
    show: [editor, program]
    watch: consumer
    checks:
      views:
        contents: {topic: page-views, match: '^/home\t[6-9] views$'}
      visitors:
        contents: {topic: unique-visitors, match: '^/home\t4 visitors$'}
    solution:
      - restart: node ~/visits/Visits.ts
        terminal: program
      - echo dan,/home | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic visits --property parse.key=true --property key.separator=,
      - run: kafka-console-consumer.sh --bootstrap-server worker1:9092 --include 'page-views|unique-visitors' --from-beginning --property print.key=true
        terminal: consumer
        keepsRunning: true
  task:
    show: [editor, dryrun, program]
    checks:
      program:
        program:
          file: /home/learner/visits/Visits.ts
          send:
            - {topic: visits, key: '{word5}', value: /home, times: n}
            - {topic: visits, key: '{word6}', value: /home, times: m}
            - {topic: visits, key: '{word7}', value: /tea}
            - {topic: visits, key: '{word7}', value: /cake}
          expect:
            - {topic: busy-visitors, key: '{word5}', last: '*{n}*'}
            - {topic: busy-visitors, key: '{word6}', last: '*{m}*'}
            - {topic: busy-visitors, key: '{word7}', last: '*2*'}
      restart:
        program:
          file: /home/learner/visits/Visits.ts
          send:
            - {topic: visits, key: '{word5}', value: /home, times: 3}
            - {topic: visits, key: '{word5}', value: /tea, times: 2, restart: true}
          expect:
            - {topic: busy-visitors, key: '{word5}', last: '*5*'}
      others:
        onlyInLab: true
        program:
          file: /home/learner/visits/Visits.ts
          send:
            - {topic: visits, key: '{word5}', value: /home, times: n}
          expect:
            - {topic: page-views, key: /home, last: '*{n}*'}
            - {topic: unique-visitors, key: /home, last: '*1*'}
      busy: {code: includesOldVisits, withinMs: 15000}
    mistakes:
      busy: {contents: {topic: busy-visitors, match: '^ann\t'}}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic busy-visitors
      - edit: ~/visits/Visits.ts
        changes:
          - replace: "const streams ="
            with: |-
              visits
                .groupByKey()
                .count()
                .toStream()
                .mapValues((count) => count + ' views')
                .to('busy-visitors');

              const streams =
        java:
          - replace: KafkaStreams streams =
            with: |-
              visits
                    .groupByKey()
                    .count()
                    .toStream()
                    .mapValues(count -> count + " views")
                    .to("busy-visitors");

                  KafkaStreams streams =
      - |-
        sed -i "/application.id/s/visits/visits-$(date +%s)/" ~/visits/Visits.ts
      - restart: node ~/visits/Visits.ts
        terminal: program
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic busy-visitors --partition 0 --offset earliest --max-messages 1
    undo:
      - pkill -f '^(node|java) .*Visits'; while pgrep -f '^(node|java) .*Visits' > /dev/null; do sleep 0.2; done
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic busy-visitors
    ways:
      right:
        - - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic busy-visitors
          - sed -i "s/^const streams = /visits.groupByKey().aggregate(() => '0', (_visitor, _page, sum) => String(Number(sum) + 1)).toStream().to('busy-visitors');\nconst streams = /" ~/visits/Visits.ts
          - "sed -i \"s/'application.id': .*/'application.id': 'busy',/\" ~/visits/Visits.ts"
          - node ~/visits/Visits.ts > ~/visits/output.txt 2>&1 &
      wrong:
        - fails: program
          commands:
            - sed -i "s/^const streams = /visits.groupBy((_visitor, page) => page).count().toStream().mapValues((count) => String(count)).to('busy-visitors');\nconst streams = /" ~/visits/Visits.ts
        - fails: busy
          commands:
            - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic busy-visitors
            - sed -i "s/^const streams = /visits.groupByKey().count().toStream().mapValues((count) => String(count)).to('busy-visitors');\nconst streams = /" ~/visits/Visits.ts
            - node ~/visits/Visits.ts > ~/visits/output.txt 2>&1 &
        # Counts in a variable.
        - fails: restart
          commands:
            - sed -i "s/^const streams = /const seen = {}; visits.map((who) => KeyValue.pair(who, String(seen[who] = (seen[who] ?? 0) + 1))).to('busy-visitors');\n&/" ~/visits/Visits.ts
        # Counts distinct pages.
        - fails: program
          commands:
            - sed -i "s/^const streams = /visits.groupBy((who, page) => who + ' ' + page).reduce((page) => page).groupBy((pair, page) => KeyValue.pair(pair.split(' ')[0], page)).count().toStream().mapValues((count) => String(count)).to('busy-visitors');\n&/" ~/visits/Visits.ts
        # Replaces the count of page views.
        - fails: others
          commands:
            - sed -i "s/groupBy((_visitor, page) => page)/groupByKey()/; s/'page-views'/'busy-visitors'/" ~/visits/Visits.ts
