minutes: 40
machines: [worker1]
terminals: {producer: worker1, program: worker1, consumer: worker1}
projects: [wordcount]
editorFiles: [/home/learner/wordcount/WordCount.ts]
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  # The first request for a group creates __consumer_offsets. Otherwise the first Run would wait for its 50 partitions.
  - kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group streams-wordcount > /dev/null 2>&1 || true
steps:
  topics:
    show: [producer]
    checks:
      input:
        topic: {name: inputTopic}
      output:
        topic: {name: outputTopic}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic inputTopic
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic outputTopic
  run:
    show: [editor, producer, consumer, program, topology]
    checks:
      counted:
        contents: {topic: outputTopic, values: long, match: '^kafka\t\d+$'}
    solution:
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'Hello Kafka, hello streams' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
  empty-word:
    show: [editor, producer, consumer, program]
    checks:
      counted:
        contents: {topic: outputTopic, values: long, match: '^\t\d+$'}
    solution:
      - sed -i "s/\.filter((word) => word !== '')//" ~/wordcount/WordCount.ts
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'To be, or not to be.' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
      - sleep 4
  group:
    show: [editor, producer, topology, program]
    checks:
      between:
        topic: {name: streams-wordcount-counts-repartition}
      state:
        contents: {topic: streams-wordcount-counts-changelog, values: long, match: '^\S+\t\d+$'}
    solution:
      - sed -i "s/^import { KafkaStreams, Produced/import { KafkaStreams, Materialized, Produced/; s/\.count()/.count(Materialized.as('counts'))/; s/split([^)]*)/&.filter((word) => word !== '')/" ~/wordcount/WordCount.ts
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'the same word goes the same way' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
      - sleep 4
  patience:
    show: [editor, producer, consumer, program]
    checks:
      once:
        exec: >-
          kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic outputTopic --partition 0 --offset earliest --consumer-property allow.auto.create.topics=false --timeout-ms 2000 --property print.key=true --property value.deserializer=org.apache.kafka.common.serialization.LongDeserializer | awk '$1 == "patience" {before = last; last = $2} END {if (last) print "patience: " before + 0 " -> " last (3 <= last && last != before + 1 ? " in one record" : "")}'
        expect: {match: ' in one record$'}
        withinMs: 12000
    solution:
      - sed -i "/statestore.cache.max.bytes/d" ~/wordcount/WordCount.ts
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'patience patience patience' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
      - run: sleep 36
        timeoutMs: 60000
  serde:
    show: [editor, producer, consumer, program]
    checks:
      program:
        program:
          file: /home/learner/wordcount/WordCount.ts
          send:
            - {topic: inputTopic, value: '{word6}', times: n}
          expect:
            - {topic: countsAsText, key: '{word6}', last: '{n} time*'}
      text:
        contents: {topic: countsAsText, match: '^\S+\t\d+ times$'}
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic countsAsText
      - "sed -i \"s/  \\.to('outputTopic'.*/  .mapValues((count) => count + ' times')\\n  .to('countsAsText', Produced.with(Serdes.String(), Serdes.String()));/; s/^  'default.value.serde'.*/&\\n  'statestore.cache.max.bytes': 0,/\" ~/wordcount/WordCount.ts"
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'numbers are bytes too' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic countsAsText --partition 0 --offset earliest --max-messages 1
  strange:
    show: [program, producer]
    checks:
      sent:
        contents: {topic: inputTopic, match: '^null\tnull$'}
      ended:
        exec: pgrep -f '[W]ordCount.ts' | grep -c .
        expect: {sum: '^(\d+)', atMost: 0}
        withinMs: 15000
    solution:
      - echo NOTHING | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic --property null.marker=NOTHING
  incident:
    show: [editor, program, producer]
    checks:
      program:
        program:
          file: /home/learner/wordcount/WordCount.ts
          send:
            - {topic: inputTopic, value: null}
            - {topic: inputTopic, value: '{word6}', times: n}
          expect:
            - {topic: countsAsText, key: '{word6}', last: '{n} time*'}
      recovered:
        contents: {topic: countsAsText, match: '^recovered\t'}
    solution:
      - sed -i "s/=> line\.toLowerCase()/=> (line ?? '').toLowerCase()/" ~/wordcount/WordCount.ts
      - pkill -f WordCount; node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
      - echo 'the program has recovered' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic countsAsText --partition 0 --offset earliest --max-messages 1
    undo:
      - pkill -f WordCount && sleep 1; true
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic countsAsText
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic countsAsText
      - echo NOTHING | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic --property null.marker=NOTHING
    ways:
      right:
        - - sed -i "s/^  \.flatMapValues/  .filter((_key, line) => line !== null)\n&/" ~/wordcount/WordCount.ts
          - node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
          - echo recovered | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic
          - sleep 4
      wrong:
        - fails: program
          commands:
            - kafka-consumer-groups.sh --bootstrap-server worker1:9092 --reset-offsets --group streams-wordcount --topic inputTopic --to-latest --execute || true
        - fails: recovered
          commands:
            - sed -i "s/^  \.flatMapValues/  .filter((_key, line) => line !== null)\n&/" ~/wordcount/WordCount.ts
            - node ~/wordcount/WordCount.ts > ~/wordcount/output.txt 2>&1 &
