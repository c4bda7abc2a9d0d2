import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Consumers of one group in one process. Commands on standard input: "join PROTOCOL", "join-regex REGEX", "leave ID".
 * Prints "ready", then each change of an assignment, and stops with an error when a partition has two owners.
 */
public class ConsumerGroupMembers {
    private static final Map<TopicPartition, Integer> owners = new HashMap<>();
    private static final Map<Integer, Consumer<String, String>> consumers = new HashMap<>();
    private static final AtomicLong count = new AtomicLong();

    public static void main(String[] args) {
        System.out.println("ready");
        Scanner commands = new Scanner(System.in);
        int nextId = 0;
        while (commands.hasNext()) {
            String command = commands.next();
            String argument = commands.next();
            if (command.equals("leave")) {
                consumers.get(Integer.parseInt(argument)).wakeup();
                continue;
            }
            boolean isRegex = command.equals("join-regex");
            start(args, nextId++, isRegex ? "consumer" : argument, isRegex ? argument : null);
        }
        System.exit(0);
    }

    private static void start(String[] args, int id, String protocol, String regex) {
        Properties config = new Properties();
        config.put("bootstrap.servers", args[0]);
        config.put("group.id", args[2]);
        config.put("group.protocol", protocol);
        if (protocol.equals("classic")) {
            config.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
            config.put("session.timeout.ms", "6000");
            config.put("heartbeat.interval.ms", "2000");
        }
        config.put("auto.offset.reset", "earliest");
        config.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        config.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config);
        consumers.put(id, consumer);
        ConsumerRebalanceListener listener = new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                take(id, partitions);
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                release(id, partitions);
            }
        };
        if (regex == null) consumer.subscribe(List.of(args[1]), listener);
        else consumer.subscribe(new SubscriptionPattern(regex), listener);
        new Thread(() -> run(id, consumer)).start();
    }

    private static void run(int id, KafkaConsumer<String, String> consumer) {
        try (consumer) {
            while (true) {
                int polled = consumer.poll(Duration.ofMillis(200)).count();
                if (0 < polled) System.out.println("consumed " + count.addAndGet(polled));
            }
        } catch (WakeupException leaving) {
            // The consumer leaves its group as it closes.
        } catch (RuntimeException error) {
            fail(id + " failed: " + error);
        }
        System.out.println("left " + id);
    }

    private static synchronized void take(int id, Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            Integer other = owners.put(partition, id);
            if (other != null) fail(partition + " is owned by " + other + " and by " + id);
        }
        print();
    }

    private static synchronized void release(int id, Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) owners.remove(partition, id);
        print();
    }

    /** How many partitions each member has, in ascending order. */
    private static void print() {
        Map<Integer, Integer> sizes = new HashMap<>();
        for (int id : owners.values()) sizes.merge(id, 1, Integer::sum);
        System.out.println("shares " + sizes.values().stream().sorted().toList());
    }

    private static void fail(String message) {
        System.out.println("error " + message);
        Runtime.getRuntime().halt(1);
    }
}
