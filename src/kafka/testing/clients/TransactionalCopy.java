import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Copies a topic, partition by partition. Each transaction has the copies and the offsets that were read. Aborts every
 * fifth transaction on purpose; the values of its records begin with "aborted:". Prints how many records were copied.
 */
public class TransactionalCopy {
    private static final String string = "org.apache.kafka.common.serialization.String";

    private final String bootstrap;
    private final String output;
    private final KafkaConsumer<String, String> consumer;
    private KafkaProducer<String, String> producer;
    private int transactions = 0;
    private long copied = 0;

    public static void main(String[] args) {
        new TransactionalCopy(args[0], args[1], args[2]).run();
    }

    private TransactionalCopy(String bootstrap, String input, String output) {
        this.bootstrap = bootstrap;
        this.output = output;
        Properties config = new Properties();
        config.put("bootstrap.servers", bootstrap);
        config.put("group.id", "copy");
        config.put("enable.auto.commit", "false");
        config.put("isolation.level", "read_committed");
        config.put("auto.offset.reset", "earliest");
        config.put("key.deserializer", string + "Deserializer");
        config.put("value.deserializer", string + "Deserializer");
        consumer = new KafkaConsumer<>(config);
        consumer.subscribe(List.of(input));
    }

    private void run() {
        while (true) {
            try {
                if (producer == null) recover();
                copyOnce(consumer.poll(Duration.ofMillis(100)));
            } catch (KafkaException | IllegalStateException error) {
                // After timeouts, the Java producer can stay in its state INITIALIZING and refuse to begin.
                System.err.println(error);
                // The outcome of the transaction is unknown. The next producer completes or aborts it.
                if (producer != null) producer.close(Duration.ZERO);
                producer = null;
            }
        }
    }

    private void recover() {
        KafkaProducer<String, String> next = new KafkaProducer<>(producerConfig());
        try {
            next.initTransactions();
            returnToCommitted();
        } catch (KafkaException error) {
            next.close(Duration.ZERO);
            throw error;
        }
        producer = next;
    }

    private Properties producerConfig() {
        Properties config = new Properties();
        config.put("bootstrap.servers", bootstrap);
        config.put("transactional.id", "copy");
        config.put("transaction.timeout.ms", "10000");
        config.put("max.block.ms", "10000");
        config.put("request.timeout.ms", "5000");
        config.put("delivery.timeout.ms", "10000");
        config.put("key.serializer", string + "Serializer");
        config.put("value.serializer", string + "Serializer");
        return config;
    }

    private void copyOnce(ConsumerRecords<String, String> records) {
        if (records.isEmpty()) return;
        boolean aborts = ++transactions % 5 == 0;
        Map<TopicPartition, OffsetAndMetadata> read = new HashMap<>();
        producer.beginTransaction();
        for (ConsumerRecord<String, String> record : records) {
            String value = aborts ? "aborted:" + record.value() : record.value();
            producer.send(new ProducerRecord<>(output, record.partition(), record.key(), value));
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            read.put(partition, new OffsetAndMetadata(record.offset() + 1));
        }
        producer.sendOffsetsToTransaction(read, consumer.groupMetadata());
        producer.flush();
        if (aborts) {
            producer.abortTransaction();
            returnToCommitted();
        } else {
            producer.commitTransaction();
            copied += records.count();
            System.out.println("copied " + copied);
        }
    }

    /** Continues after the last committed transaction. */
    private void returnToCommitted() {
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
        committed.forEach((partition, offset) -> {
            if (offset == null) consumer.seekToBeginning(List.of(partition));
            else consumer.seek(partition, offset);
        });
    }
}
