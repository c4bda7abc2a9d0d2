echo dumplings | kafka-console-producer.sh --bootstrap-server worker1:9092 --topic lnuch
