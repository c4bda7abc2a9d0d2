# The results of a real run. Do not edit them: record the lesson again.
checksum: fe3b629e3a1a
inputs:
  commands: 3d76eadcf0c4
  files: 2ca5f279c6f4
  setup: d57dc12a9ddf
  solutions: 736608b7416d
steps:
  poll:
    - {}
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic orders --group billing --from-beginning --max-messages 6 --timeout-ms 10000
          terminal: worker1
          output: |-
            order-1
            order-2
            order-3
            order-4
            order-5
            order-6
            Processed a total of 6 messages
  rebalance:
    - {}
    - runs:
        - command: kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic orders --group billing
          terminal: worker1-2
          output: ""
    - runs:
        - command: until kafka-consumer-groups.sh --bootstrap-server worker1:9092 --describe --group billing --state | tee ~/state.txt | grep Stable; do sleep 0.5; done
          terminal: worker1
          output: billing                   localhost:9092  (1)       range                Stable          1
