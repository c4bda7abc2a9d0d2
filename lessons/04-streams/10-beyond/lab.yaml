id: 08-beyond
minutes: 20
machines: [worker1]
topics: [sentences, word-counts, long-words]
terminals: {producer: worker1, program: worker1}
editorFiles: [/home/learner/export/Export.ts]
sample:
  - {topic: sentences, value: an elephant never hides}
start:
  - kafka-storage.sh format --ignore-formatted -t $(kafka-storage.sh random-uuid) -c $KAFKA_HOME/config/kraft/server.properties
  - kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties --override group.initial.rebalance.delay.ms=0
  - for topic in sentences word-counts; do kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic $topic; done
predictions:
  rows:
    measure: {check: export, number: 'count=(\d+)'}
steps:
  export:
    show: [editor, program]
    watch: program
    checks:
      json:
        contents: {topic: word-counts, match: '^be\t\{"word":"be","count":2\}$'}
      rows: {code: hasRecords, with: {topic: word-counts, atLeast: 6}}
    solution:
      - restart: node ~/export/Export.ts
        terminal: program
      - echo 'to be or not to be' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sentences
  task:
    show: [editor, dryrun, program]
    checks:
      only:
        program:
          file: /home/learner/export/Export.ts
          send:
            - {topic: sentences, value: '{word4} {word5} {word9}', times: n}
          expect:
            - {topic: long-words, key: '{word9}', last: '*{n}*'}
            - {topic: long-words, key: '{word5}', last: '*{n}*'}
            - {topic: long-words, key: '{word4}', count: 0}
      still:
        program:
          file: /home/learner/export/Export.ts
          send:
            - {topic: sentences, value: '{word4} {word5} {word9}', times: n}
          expect:
            - {topic: word-counts, key: '{word4}', last: '{"word":"{word4}","count":{n}}'}
            - {topic: word-counts, key: '{word9}', last: '*{n}*'}
      long:
        contents: {topic: long-words, match: '^elephant\t'}
        withinMs: 20000
    solution:
      - kafka-topics.sh --bootstrap-server worker1:9092 --create --if-not-exists --topic long-words
      - edit: ~/export/Export.ts
        changes:
          - replace: |-
              const builder = new StreamsBuilder();
              builder
            with: |-
              const builder = new StreamsBuilder();
              const counts = builder
          - replace: "\n  .to('word-counts');"
            with: |-
              ;
              counts.to('word-counts');
              counts.filter((word) => 5 <= word.length).to('long-words');
        java:
          - replace: |-
              new StreamsBuilder();
                  builder
            with: |-
              new StreamsBuilder();
                  KStream<String, String> counts = builder
          - replace: |-
              )
                    .to("word-counts");
            with: |-
              );
                  counts.to("word-counts");
                  counts.filter((word, json) -> word.length() >= 5).to("long-words");
      - restart: node ~/export/Export.ts
        terminal: program
      - echo 'an elephant is not an ant' | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sentences
      - kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic long-words --partition 0 --offset earliest --max-messages 1
    undo:
      - pkill -f '^(node|java) .*Export'; while pgrep -f '^(node|java) .*Export' > /dev/null; do sleep 0.2; done
      - kafka-topics.sh --bootstrap-server worker1:9092 --delete --if-exists --topic long-words
    ways:
      right:
        - - kafka-topics.sh --bootstrap-server worker1:9092 --create --topic long-words
          - sed -i "s/^const streams = /builder.stream('word-counts').filterNot((word) => word.length < 5).to('long-words');\n&/" ~/export/Export.ts
          - node ~/export/Export.ts > ~/export/output.txt 2>&1 &
          - echo one elephant | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic sentences
      wrong:
        - fails: only
          commands:
            - sed -i "s/^builder$/const counts = builder/; s/^  \.to('word-counts');/;\ncounts.filter((word) => 5 < word.length).to('long-words');\ncounts.to('word-counts');/" ~/export/Export.ts
        - fails: still
          commands:
            - sed -i "s/\.to('word-counts')/.filter((word) => 5 <= word.length).to('long-words')/" ~/export/Export.ts
        # Routes each word to one topic, although the long ones belong in both.
        - fails: still
          commands:
            - |-
              sed -i "s/\.to('word-counts')/.to((word) => (word.length < 5 ? 'word-counts' : 'long-words'))/" ~/export/Export.ts
