# The results of a real run. Do not edit them: record the lesson again.
checksum: aad3a4b5da2f
format: 2
inputs:
  setup: 51989f2439a9
  steps:
    - id: end-to-end
      actions: 668e92d014bc
      files: 8490961c1587
    - id: warm-up
      actions: e9e2a3135386
      files: 4f53cda18c2b
    - id: omission
      actions: c106361056de
      files: 3fd3a0ffd301
    - id: metrics
      actions: acad23d5d042
      files: 4f53cda18c2b
    - id: fetch
      actions: 0695b9aa08f0
      files: 35388a4b0726
    - id: headroom
      actions: 9fb4eebe5ee4
      files: 4f53cda18c2b
    - id: task
      actions: 1f5f638c1dd9
      files: 4f53cda18c2b
steps:
  end-to-end:
    - {}
    - runs:
        - command: kafka-e2e-latency.sh worker1:9092 ping 100 all 1024
          terminal: client
          label: acks=all
          output: |-
            0       117.69999999925494
            Avg latency: 47.6860 ms
            Percentiles: 50th = 46, 99th = 117, 99.9th = 117
          results:
            - {kind: endToEnd, command: kafka-e2e-latency.sh worker1:9092 ping 100 all 1024, records: 100, recordsPerSecond: 20.97051545526989, megabytesPerSecond: 0.020479018999287002, latencyMs: {average: 47.686, p50: 46, p99: 117, p999: 117}, steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 21.3183394346019, megabytesPerSecond: 0.020818690854103417, p50: 46, p99: 65, averageMs: 46.798281249939464}, diagnosis: {shares: {clientCpu: 0.02043280614701012, brokerCpu: 0.1582523514969411, replicas: 0.9010645845790197, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 39698, outgoing: 83236, disk: 32874, replication: 10001}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 27240, outgoing: 5000, disk: 32874, replication: 27240}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 27240, outgoing: 5000, disk: 32874, replication: 27240}}], stages: {queueMs: 0, localMs: 0.4, remoteMs: 43.8}, limit: replicas}}
        - command: kafka-e2e-latency.sh worker1:9092 ping 100 1 1024
          terminal: client
          label: acks=1
          output: |-
            0       97.08000000193715
            Avg latency: 46.3936 ms
            Percentiles: 50th = 45, 99th = 97, 99.9th = 97
          results:
            - {kind: endToEnd, command: kafka-e2e-latency.sh worker1:9092 ping 100 1 1024, records: 100, recordsPerSecond: 21.55469719961374, megabytesPerSecond: 0.021049508983997794, latencyMs: {average: 46.3936, p50: 45, p99: 97, p999: 97}, steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 21.65511727080504, megabytesPerSecond: 0.021147575459770546, p50: 45, p99: 54, averageMs: 45.79607692315028}, diagnosis: {shares: {clientCpu: 0.021337037624313746, brokerCpu: 0.08555691633131264, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 40817, outgoing: 85138, disk: 33505, replication: 10625}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 28409, outgoing: 5771, disk: 33505, replication: 28409}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 28438, outgoing: 5758, disk: 33870, replication: 28438}}], stages: {queueMs: 0, localMs: 0.3, remoteMs: 0}, bufferShare: 0.9543355734442548}}
  warm-up:
    - {}
    - runs:
        - command: kafka-producer-perf-test.sh --topic warm --num-records 50 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all
          terminal: client
          label: --num-records=50
          output: 50 records sent, 200.000000 records/sec (0.20 MB/sec), 10.44 ms avg latency, 83.00 ms max latency, 2 ms 50th, 30 ms 95th, 83 ms 99th, 83 ms 99.9th.
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --topic warm --num-records 50 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all, records: 50, recordsPerSecond: 200, megabytesPerSecond: 0.2, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: warm, num-records: "50", record-size: "1024", throughput: "200"}, latencyMs: {average: 10.44, max: 83, p50: 2, p95: 30, p99: 83, p999: 83}}
        - command: kafka-producer-perf-test.sh --topic warm --num-records 3000 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all
          terminal: client
          label: --num-records=3000
          output: |-
            1001 records sent, 200.2 records/sec (0.20 MB/sec), 1.6 ms avg latency, 72.0 ms max latency.
            1001 records sent, 200.1 records/sec (0.20 MB/sec), 1.1 ms avg latency, 10.0 ms max latency.
            3000 records sent, 199.960008 records/sec (0.20 MB/sec), 1.27 ms avg latency, 72.00 ms max latency, 1 ms 50th, 2 ms 95th, 5 ms 99th, 16 ms 99.9th.
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --topic warm --num-records 3000 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all, records: 3000, recordsPerSecond: 199.960008, megabytesPerSecond: 0.2, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: warm, num-records: "3000", record-size: "1024", throughput: "200"}, latencyMs: {average: 1.27, max: 72, p50: 1, p95: 2, p99: 5, p999: 16}, steady: {fromSeconds: 3, toSeconds: 14, recordsPerSecond: 200.01186511064213, megabytesPerSecond: 0.1953240870221115, p50: 1, p99: 4, averageMs: 1.0965548504079783, rateWanted: 200, load: keepsUp}, diagnosis: {shares: {clientCpu: 0.04571162674894867, brokerCpu: 0.07347198661493419, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 246348, outgoing: 26816, disk: 229470, replication: 2824}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1777, outgoing: 1863, disk: 9679, replication: 1777}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1777, outgoing: 1863, disk: 9679, replication: 1777}}], stages: {queueMs: 0, localMs: 0.1, remoteMs: 0}, limit: rate}}
      panes:
        performance:
          kind: performance
          runs:
            - {kind: endToEnd, command: kafka-e2e-latency.sh worker1:9092 ping 100 all 1024, records: 100, recordsPerSecond: 20.97051545526989, megabytesPerSecond: 0.020479018999287002, latencyMs: {average: 47.686, p50: 46, p99: 117, p999: 117}, points: [[1, 18, 49, 117.7], [2, 22, 47, 51.1], [3, 21, 46, 50.8], [4, 21, 45.9, 65], [4.8, 23.2, 45.1, 49.5]], steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 21.3183394346019, megabytesPerSecond: 0.020818690854103417, p50: 46, p99: 65, averageMs: 46.798281249939464}, diagnosis: {shares: {clientCpu: 0.02043280614701012, brokerCpu: 0.1582523514969411, replicas: 0.9010645845790197, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 39698, outgoing: 83236, disk: 32874, replication: 10001}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 27240, outgoing: 5000, disk: 32874, replication: 27240}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 27240, outgoing: 5000, disk: 32874, replication: 27240}}], stages: {queueMs: 0, localMs: 0.4, remoteMs: 43.8}, limit: replicas}, recordsWanted: 100, process: {machine: client, pid: 1049, cwd: /home/learner, command: [kafka-e2e-latency.sh, worker1:9092, ping, "100", all, "1024"]}, setup: {partitions: "1", replicas: "3", network: 40mbit (3), disk: 10MB (3), delay: "20ms (worker1–worker3, worker2–worker3)"}, assignment: 1:2:3, configs: {broker: {auto.create.topics.enable: "false", offsets.topic.num.partitions: "3", group.initial.rebalance.delay.ms: "0", leader.imbalance.check.interval.seconds: "5", log.retention.check.interval.ms: "15000", log.segment.bytes: "33554432", log.segment.delete.delay.ms: "1000"}, topic: {min.insync.replicas: "2"}}, ineffective: {}, span: {fromMs: 1798932878786, toMs: 1798932883566}, endedAtMs: 1798932883581}
            - {kind: endToEnd, command: kafka-e2e-latency.sh worker1:9092 ping 100 1 1024, records: 100, recordsPerSecond: 21.55469719961374, megabytesPerSecond: 0.021049508983997794, latencyMs: {average: 46.3936, p50: 45, p99: 97, p999: 97}, points: [[1, 20, 45.9, 97.1], [2, 21, 46, 53.5], [3, 22, 45.1, 50], [4, 22, 45, 47.5], [4.7, 23.1, 44.5, 46.8]], steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 21.65511727080504, megabytesPerSecond: 0.021147575459770546, p50: 45, p99: 54, averageMs: 45.79607692315028}, diagnosis: {shares: {clientCpu: 0.021337037624313746, brokerCpu: 0.08555691633131264, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 40817, outgoing: 85138, disk: 33505, replication: 10625}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 28409, outgoing: 5771, disk: 33505, replication: 28409}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 28438, outgoing: 5758, disk: 33870, replication: 28438}}], stages: {queueMs: 0, localMs: 0.3, remoteMs: 0}, bufferShare: 0.9543355734442548}, recordsWanted: 100, process: {machine: client, pid: 1050, cwd: /home/learner, command: [kafka-e2e-latency.sh, worker1:9092, ping, "100", "1", "1024"]}, setup: {partitions: "1", replicas: "3", network: 40mbit (3), disk: 10MB (3), delay: "20ms (worker1–worker3, worker2–worker3)"}, assignment: 1:2:3, configs: {broker: {auto.create.topics.enable: "false", offsets.topic.num.partitions: "3", group.initial.rebalance.delay.ms: "0", leader.imbalance.check.interval.seconds: "5", log.retention.check.interval.ms: "15000", log.segment.bytes: "33554432", log.segment.delete.delay.ms: "1000"}, topic: {min.insync.replicas: "2"}}, ineffective: {}, span: {fromMs: 1798932884508, toMs: 1798932889159}, endedAtMs: 1798932889175}
            - {kind: producer, command: kafka-producer-perf-test.sh --topic warm --num-records 50 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all, records: 50, recordsPerSecond: 200, megabytesPerSecond: 0.2, latencyMs: {average: 10.44, max: 83, p50: 2, p95: 30, p99: 83, p999: 83}, points: [[0.3, 199.4, 2, 83]], recordsWanted: 50, process: {machine: client, pid: 1051, cwd: /home/learner, command: [kafka-producer-perf-test.sh, --topic, warm, --num-records, "50", --record-size, "1024", --throughput, "200", --producer-props, bootstrap.servers=worker1:9092, acks=all]}, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: warm, num-records: "50", record-size: "1024", throughput: "200"}, setup: {partitions: "1", replicas: "1", network: 40mbit (3), disk: 10MB (3), delay: "20ms (worker1–worker3, worker2–worker3)", acks: all}, assignment: "1", configs: {broker: {auto.create.topics.enable: "false", offsets.topic.num.partitions: "3", group.initial.rebalance.delay.ms: "0", leader.imbalance.check.interval.seconds: "5", log.retention.check.interval.ms: "15000", log.segment.bytes: "33554432", log.segment.delete.delay.ms: "1000"}, topic: {}}, ineffective: {}, span: {fromMs: 1798932894383, toMs: 1798932894634}, endedAtMs: 1798932894656}
            - {kind: producer, command: kafka-producer-perf-test.sh --topic warm --num-records 3000 --record-size 1024 --throughput 200 --producer-props bootstrap.servers=worker1:9092 acks=all, records: 3000, recordsPerSecond: 199.960008, megabytesPerSecond: 0.2, latencyMs: {average: 1.27, max: 72, p50: 1, p95: 2, p99: 5, p999: 16}, points: [[1, 200.4, 2, 16], [2, 199.7, 1, 3], [3, 200.4, 1, 5], [4, 199.7, 1, 4], [5, 199.5, 1, 5], [6, 201.4, 1, 6], [7, 199.4, 1, 5], [8, 200, 1, 2], [9, 200.6, 1, 2], [10, 199.4, 1, 4], [11, 199.5, 1, 4], [12, 201, 1, 5], [13, 199.1, 1, 3], [14, 199.9, 1, 5], [15, 199.4, 1, 4]], steady: {fromSeconds: 3, toSeconds: 14, recordsPerSecond: 200.01186511064213, megabytesPerSecond: 0.1953240870221115, p50: 1, p99: 4, averageMs: 1.0965548504079783, rateWanted: 200, load: keepsUp}, diagnosis: {shares: {clientCpu: 0.04571162674894867, brokerCpu: 0.07347198661493419, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 246348, outgoing: 26816, disk: 229470, replication: 2824}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1777, outgoing: 1863, disk: 9679, replication: 1777}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1777, outgoing: 1863, disk: 9679, replication: 1777}}], stages: {queueMs: 0, localMs: 0.1, remoteMs: 0}, limit: rate}, recordsWanted: 3000, process: {machine: client, pid: 1052, cwd: /home/learner, command: [kafka-producer-perf-test.sh, --topic, warm, --num-records, "3000", --record-size, "1024", --throughput, "200", --producer-props, bootstrap.servers=worker1:9092, acks=all]}, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: warm, num-records: "3000", record-size: "1024", throughput: "200"}, setup: {partitions: "1", replicas: "1", network: 40mbit (3), disk: 10MB (3), delay: "20ms (worker1–worker3, worker2–worker3)", acks: all}, assignment: "1", configs: {broker: {auto.create.topics.enable: "false", offsets.topic.num.partitions: "3", group.initial.rebalance.delay.ms: "0", leader.imbalance.check.interval.seconds: "5", log.retention.check.interval.ms: "15000", log.segment.bytes: "33554432", log.segment.delete.delay.ms: "1000"}, topic: {}}, ineffective: {}, span: {fromMs: 1798932895199, toMs: 1798932910202}, endedAtMs: 1798932910212}
  omission:
    - {}
    - runs:
        - command: bash ~/with-stall.sh kafka-e2e-latency.sh worker1:9092 ping 300 all 1024
          terminal: client
          output: |-
            0       76.75999999791384
            Avg latency: 51.7875 ms
            Percentiles: 50th = 44, 99th = 56, 99.9th = 2041
          results:
            - {kind: endToEnd, command: kafka-e2e-latency.sh worker1:9092 ping 300 all 1024, records: 300, recordsPerSecond: 19.309678976587012, megabytesPerSecond: 0.018857108375573254, latencyMs: {average: 51.7875, p50: 44, p99: 56, p999: 2041}, steady: {fromSeconds: 3, toSeconds: 14, recordsPerSecond: 18.71550747870289, megabytesPerSecond: 0.01827686277217079, p50: 45, p99: 54, averageMs: 54.66529126212146}, diagnosis: {shares: {clientCpu: 0.01789201952735868, brokerCpu: 0.10253881841017978, replicas: 0.7850115132166896, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 35562, outgoing: 73789, disk: 30150, replication: 9492}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 24803, outgoing: 5206, disk: 30150, replication: 24803}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 24803, outgoing: 5189, disk: 30150, replication: 24803}}], stages: {queueMs: 0, localMs: 0.2, remoteMs: 42.4}, limit: replicas}}
    - runs:
        - command: bash ~/with-stall.sh kafka-producer-perf-test.sh --topic stall --num-records 1000 --record-size 1024 --throughput 100 --producer-props bootstrap.servers=worker1:9092 acks=all
          terminal: client
          output: |-
            327 records sent, 65.2 records/sec (0.06 MB/sec), 585.6 ms avg latency, 2250.0 ms max latency.
            653 records sent, 130.0 records/sec (0.13 MB/sec), 476.7 ms avg latency, 1750.0 ms max latency.
            1000 records sent, 97.876089 records/sec (0.10 MB/sec), 507.55 ms avg latency, 2250.00 ms max latency, 243 ms 50th, 1855 ms 95th, 2161 ms 99th, 2250 ms 99.9th.
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --topic stall --num-records 1000 --record-size 1024 --throughput 100 --producer-props bootstrap.servers=worker1:9092 acks=all, records: 1000, recordsPerSecond: 97.876089, megabytesPerSecond: 0.1, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: stall, num-records: "1000", record-size: "1024", throughput: "100"}, latencyMs: {average: 507.55, max: 2250, p50: 243, p95: 1855, p99: 2161, p999: 2250}, steady: {fromSeconds: 2, toSeconds: 9, recordsPerSecond: 99.91131627121356, megabytesPerSecond: 0.097569644796107, p50: 248, p99: 2176, averageMs: 625.8335704125178, rateWanted: 100, load: keepsUp}, diagnosis: {shares: {clientCpu: 0.017674628380744035, brokerCpu: 0.038377879123562136, replicas: 0.7349116857838063, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 119474, outgoing: 226055, disk: 113152, replication: 9050}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 112403, outgoing: 4988, disk: 113152, replication: 112403}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 112455, outgoing: 4981, disk: 113734, replication: 112455}}], stages: {queueMs: 0, localMs: 0.1, remoteMs: 42.4}, limit: rate}}
  metrics:
    - {}
    - runs:
        - command: kafka-producer-perf-test.sh --topic queue --num-records 5000 --payload-file ~/orders.txt --throughput 1000 --producer-props bootstrap.servers=worker1:9092 acks=all --print-metrics | grep -E '99th|^producer-metrics:(record-queue-time|request-latency|batch-size)-avg'
          terminal: client
          output: |-
            5000 records sent, 346.596423 records/sec (0.34 MB/sec), 4757.26 ms avg latency, 9429.00 ms max latency, 4755 ms 50th, 8956 ms 95th, 9334 ms 99th, 9425 ms 99.9th.
            producer-metrics:batch-size-avg:{client-id=perf-producer-client}                : 15388.674
            producer-metrics:record-queue-time-avg:{client-id=perf-producer-client}         : 4560.151
            producer-metrics:request-latency-avg:{client-id=perf-producer-client}           : 213.226
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --topic queue --num-records 5000 --payload-file /home/learner/orders.txt --throughput 1000 --producer-props bootstrap.servers=worker1:9092 acks=all --print-metrics, records: 5000, recordsPerSecond: 346.596423, megabytesPerSecond: 0.34, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: all, topic: queue, num-records: "5000", payload-file: /home/learner/orders.txt, throughput: "1000", print-metrics: "true"}, latencyMs: {average: 4757.26, max: 9429, p50: 4755, p95: 8956, p99: 9334, p999: 9425}, steady: {fromSeconds: 2, toSeconds: 13, recordsPerSecond: 349.27721234373684, megabytesPerSecond: 0.33805612198191853, p50: 4928, p99: 8448, averageMs: 4919.312321660182, rateWanted: 1000, load: fallsBehind}, diagnosis: {shares: {clientCpu: 0.014699099013281548, brokerCpu: 0.05390384450035995, replicas: 0.9882550145127862, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 389234, outgoing: 762219, disk: 369939, replication: 11123}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 380138, outgoing: 6022, disk: 369939, replication: 380138}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 380138, outgoing: 6004, disk: 368539, replication: 380138}}], stages: {queueMs: 0, localMs: 0.2, remoteMs: 42.7}, bufferShare: 0.9505345868314947, limit: replicas}}
  fetch:
    - {}
    - runs:
        - command: echo fetch.min.bytes=1 > fetch-1.properties; bash ~/with-ticks.sh kafka-consumer-perf-test.sh --bootstrap-server worker1:9092 --topic ticks --from-latest --messages 600 --consumer.config fetch-1.properties --print-metrics | grep -E ':fetch-(latency-avg|total)'
          terminal: client
          label: fetch.min.bytes=1
          output: |-
            consumer-fetch-manager-metrics:fetch-latency-avg:{client-id=perf-consumer-client}       : 10.046
            consumer-fetch-manager-metrics:fetch-total:{client-id=perf-consumer-client}             : 593.000
          results:
            - {kind: consumer, command: kafka-consumer-perf-test.sh --bootstrap-server worker1:9092 --topic ticks --from-latest --messages 600 --consumer.config fetch-1.properties --print-metrics, records: 600, recordsPerSecond: 97.7676, megabytesPerSecond: 0.0955, options: {bootstrap-server: worker1:9092, topic: ticks, from-latest: "", messages: "600", consumer.config: fetch-1.properties, print-metrics: ""}, steady: {fromSeconds: 1, toSeconds: 5, recordsPerSecond: 100.17674575464825, megabytesPerSecond: 0.09782885327602368, p50: 10, p99: 14}, diagnosis: {shares: {clientCpu: 0.025365889058579467, brokerCpu: 0.07624869850051154, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 141743, outgoing: 137926, disk: 118588, replication: 2842}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1853, outgoing: 1873, disk: 9211, replication: 1853}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1853, outgoing: 1873, disk: 9211, replication: 1853}}]}}
        - command: echo fetch.min.bytes=1000000 > fetch-1000000.properties; bash ~/with-ticks.sh kafka-consumer-perf-test.sh --bootstrap-server worker1:9092 --topic ticks --from-latest --messages 600 --consumer.config fetch-1000000.properties --print-metrics | grep -E ':fetch-(latency-avg|total)'
          terminal: client
          label: fetch.min.bytes=1000000
          output: |-
            consumer-fetch-manager-metrics:fetch-latency-avg:{client-id=perf-consumer-client}       : 518.704
            consumer-fetch-manager-metrics:fetch-total:{client-id=perf-consumer-client}             : 12.000
          results:
            - {kind: consumer, command: kafka-consumer-perf-test.sh --bootstrap-server worker1:9092 --topic ticks --from-latest --messages 600 --consumer.config fetch-1000000.properties --print-metrics, records: 624, recordsPerSecond: 98.1595, megabytesPerSecond: 0.0959, options: {bootstrap-server: worker1:9092, topic: ticks, from-latest: "", messages: "600", consumer.config: fetch-1000000.properties, print-metrics: ""}, steady: {fromSeconds: 1, toSeconds: 6, recordsPerSecond: 103.93971496527368, megabytesPerSecond: 0.10150362789577508, p50: 520, p99: 520}, diagnosis: {shares: {clientCpu: 0.00877113529961965, brokerCpu: 0.06083563683546883, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 125358, outgoing: 134268, disk: 118584, replication: 2866}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1825, outgoing: 1871, disk: 9031, replication: 1825}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1842, outgoing: 1899, disk: 9031, replication: 1842}}]}}
  headroom:
    - {}
    - runs:
        - command: bash ~/outage.sh 1000
          terminal: client
          label: --throughput=1000
          output: |-
            worker2: Kafka (pid 1021) has shut down
            worker2 misses 20 MB.
            worker2: Kafka (pid 1082) started with /opt/kafka_2.13-3.8.0/config/kraft/server.properties
            MB behind: 16 11 8 3
            worker2 was in sync after 5 s
            16000 records sent, 999.437816 records/sec (0.98 MB/sec), 29.39 ms avg latency, 137.00 ms max latency, 29 ms 50th, 53 ms 95th, 65 ms 99th, 77 ms 99.9th.
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --num-records 20000 --throughput -1 --topic outage --record-size 1024 --producer-props bootstrap.servers=worker1:9092 acks=1 batch.size=262144 linger.ms=50, records: 20000, recordsPerSecond: 4517.732098, megabytesPerSecond: 4.41, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: "1", batch.size: "262144", linger.ms: "50", num-records: "20000", throughput: "-1", topic: outage, record-size: "1024"}, latencyMs: {average: 2110.4, max: 4198, p50: 2103, p95: 4036, p99: 4197, p999: 4198}, steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 4615.796754326083, megabytesPerSecond: 4.507614017896565, p50: 2304, p99: 3776, averageMs: 2318.9588932806323}, diagnosis: {shares: {clientCpu: 0.020023203366935628, brokerCpu: 0.041053155126931896, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 5000683, outgoing: 3595, disk: 4798315, replication: 1437}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 0, outgoing: 0, disk: 0, replication: 0}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1346, outgoing: 1437, disk: 12259, replication: 1346}}], stages: {queueMs: 0, localMs: 0.6, remoteMs: 0}, bufferShare: 0.8601322095154734, limit: hardware}}
            - {kind: producer, command: kafka-producer-perf-test.sh --num-records 16000 --throughput 1000 --topic outage --record-size 1024 --producer-props bootstrap.servers=worker1:9092 acks=1 batch.size=262144 linger.ms=50, records: 16000, recordsPerSecond: 999.437816, megabytesPerSecond: 0.98, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: "1", batch.size: "262144", linger.ms: "50", num-records: "16000", throughput: "1000", topic: outage, record-size: "1024"}, latencyMs: {average: 29.39, max: 137, p50: 29, p95: 53, p99: 65, p999: 77}, steady: {fromSeconds: 3, toSeconds: 15, recordsPerSecond: 1000.4716478289207, megabytesPerSecond: 0.9770230935829304, p50: 29, p99: 55, averageMs: 28.509045643153527, rateWanted: 1000, load: keepsUp}, diagnosis: {shares: {clientCpu: 0.03199211320586953, brokerCpu: 0.044646516201726015, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1091604, outgoing: 1649212, disk: 1047552, replication: 5931}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1645927, outgoing: 4945, disk: 1631425, replication: 1645927}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1805, outgoing: 1887, disk: 9872, replication: 1805}}], stages: {queueMs: 0, localMs: 0.3, remoteMs: 0}, bufferShare: 0.8984093077011592, limit: rate}}
        - command: bash ~/outage.sh 3000
          terminal: client
          label: --throughput=3000
          output: |-
            worker2: Kafka (pid 1082) has shut down
            worker2 misses 20 MB.
            worker2: Kafka (pid 1112) started with /opt/kafka_2.13-3.8.0/config/kraft/server.properties
            MB behind: 16 15 12 10 9 6 4 3 1
            worker2 was in sync after 11 s
            48000 records sent, 2996.815883 records/sec (2.93 MB/sec), 40.36 ms avg latency, 196.00 ms max latency, 40 ms 50th, 65 ms 95th, 90 ms 99th, 121 ms 99.9th.
          results:
            - {kind: producer, command: kafka-producer-perf-test.sh --num-records 20000 --throughput -1 --topic outage --record-size 1024 --producer-props bootstrap.servers=worker1:9092 acks=1 batch.size=262144 linger.ms=50, records: 20000, recordsPerSecond: 4582.951421, megabytesPerSecond: 4.48, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: "1", batch.size: "262144", linger.ms: "50", num-records: "20000", throughput: "-1", topic: outage, record-size: "1024"}, latencyMs: {average: 2123.72, max: 4201, p50: 2131, p95: 4040, p99: 4200, p999: 4201}, steady: {fromSeconds: 1, toSeconds: 4, recordsPerSecond: 4617.373430931116, megabytesPerSecond: 4.509153741143668, p50: 2400, p99: 3840, averageMs: 2392.1780812073303}, diagnosis: {shares: {clientCpu: 0.013501178515458043, brokerCpu: 0.03431314909268611, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 5001640, outgoing: 3595, disk: 4794352, replication: 1437}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 0, outgoing: 0, disk: 0, replication: 0}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1346, outgoing: 1437, disk: 9535, replication: 1346}}], stages: {queueMs: 0, localMs: 0.7, remoteMs: 0}, bufferShare: 0.8634623141846178, limit: hardware}}
            - {kind: producer, command: kafka-producer-perf-test.sh --num-records 48000 --throughput 3000 --topic outage --record-size 1024 --producer-props bootstrap.servers=worker1:9092 acks=1 batch.size=262144 linger.ms=50, records: 48000, recordsPerSecond: 2996.815883, megabytesPerSecond: 2.93, options: {client.id: perf-producer-client, bootstrap.servers: worker1:9092, acks: "1", batch.size: "262144", linger.ms: "50", num-records: "48000", throughput: "3000", topic: outage, record-size: "1024"}, latencyMs: {average: 40.36, max: 196, p50: 40, p95: 65, p99: 90, p999: 121}, steady: {fromSeconds: 3, toSeconds: 15, recordsPerSecond: 3000.5250758127795, megabytesPerSecond: 2.9302002693484175, p50: 39, p99: 71, averageMs: 39.16189947236879, rateWanted: 3000, load: keepsUp}, diagnosis: {shares: {clientCpu: 0.03864916794639688, brokerCpu: 0.07370687876249932, replicas: 0, network: 0, quota: 0, disk: 0}, loads: [{machine: worker1, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 3254962, outgoing: 4375442, disk: 3105818, replication: 4568}}, {machine: worker2, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 4372194, outgoing: 3609, disk: 4205370, replication: 4372194}}, {machine: worker3, hardware: {network: 40mbit, disk: 10MB}, bytesPerSecond: {incoming: 1797, outgoing: 1879, disk: 9188, replication: 1797}}], stages: {queueMs: 0, localMs: 0.6, remoteMs: 0}, limit: rate}}
