import static org.apache.kafka.clients.consumer.AcknowledgeType.*;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/**
 * Prints what KafkaShareConsumer gets in a series of scenarios. A poll is printed as a list of
 * offset#deliveryCount. To have a broker killed, it prints "kill ID" and waits for a line of input.
 */
public class ShareOutcomes {
  static final Duration POLL = Duration.ofMillis(100);
  static String servers;
  static Admin admin;
  /** The scenario's topic and group. */
  static String name;

  public static void main(String[] args) throws Exception {
    servers = args[0];
    admin = Admin.create(Map.of("bootstrap.servers", servers));
    try {
      acknowledgements();
      deliveryLimit();
      twoMembers();
      lockTimeout();
      renewal();
      window();
      transactions("read_committed", 4);
      transactions("read_uncommitted", 6);
      administration();
      kill();
    } catch (Exception error) {
      error.printStackTrace(System.out);
    }
    System.exit(0);
  }

  static void acknowledgements() throws Exception {
    begin("acknowledgements", 6);
    try (var consumer = consumer()) {
      take(consumer, 6, offset -> List.of(ACCEPT, RELEASE, REJECT).get(offset % 3));
      progress();
      take(consumer, 2, offset -> ACCEPT);
    }
    produce(3);
    try (var consumer = consumer("share.acknowledgement.mode", "implicit")) {
      print("closed without a commit " + shown(poll(consumer)));
    }
    try (var consumer = consumer("share.acknowledgement.mode", "implicit")) {
      print("implicit " + shown(poll(consumer)) + commit(consumer));
    }
    progress();
  }

  static void deliveryLimit() throws Exception {
    begin("delivery-limit", 4);
    try (var consumer = consumer()) {
      take(consumer, 20, offset -> RELEASE);
    }
    progress();
  }

  static void twoMembers() throws Exception {
    begin("two-members", 6);
    String[] strict = {"share.acquire.mode", "record_limit", "max.poll.records", "2"};
    try (var second = consumer(strict)) {
      try (var first = consumer(strict)) {
        print("first " + shown(poll(first)));
        take(second, 4, offset -> ACCEPT);
        var group = admin.describeShareGroups(List.of(name)).all().get().get(name);
        for (var member : group.members()) print(group.groupState() + " " + member.assignment());
        progress();
      }
      take(second, 2, offset -> ACCEPT);
    }
    progress();
  }

  static void lockTimeout() throws Exception {
    begin("lock-timeout", 2, "share.record.lock.duration.ms", "4000");
    try (var slow = consumer(); var other = consumer()) {
      var records = poll(slow);
      print("slow " + shown(records) + " " + slow.acquisitionLockTimeoutMs());
      print("other " + shown(poll(other)));
      records.forEach(slow::acknowledge);
      print("too late" + commit(slow));
    }
  }

  static void renewal() throws Exception {
    begin("renewal", 1, "share.record.lock.duration.ms", "4000");
    try (var consumer = consumer()) {
      for (int second = 0; second < 5; second++) {
        take(consumer, 1, offset -> RENEW);
        Thread.sleep(1000);
      }
      take(consumer, 1, offset -> ACCEPT);
    }
    progress();
  }

  /** One record that stays locked stops the partition after share.partition.max.record.locks. */
  static void window() throws Exception {
    begin("window", 1, "share.partition.max.record.locks", "100");
    try (var stuck = consumer(); var other = consumer("share.acknowledgement.mode", "implicit")) {
      var first = poll(stuck);
      // The consumer may have one more fetch under way, which must not get the next batch.
      Thread.sleep(2000);
      for (int batch = 0; batch < 3; batch++) produce(60);
      print("other gets " + poll(other).count() + commit(other));
      print("then " + other.poll(Duration.ofSeconds(1)).count());
      first.forEach(stuck::acknowledge);
      commit(stuck);
      print("after the acknowledgement " + poll(other).count());
    }
  }

  static void transactions(String isolation, int expected) throws Exception {
    begin(isolation, 0, "share.isolation.level", isolation);
    try (var producer = producer("transactional.id", name, "compression.type", "gzip")) {
      producer.initTransactions();
      for (boolean commits : List.of(true, false, true)) {
        producer.beginTransaction();
        send(producer, 2);
        if (commits) producer.commitTransaction();
        else producer.abortTransaction();
      }
    }
    try (var consumer = consumer("share.acknowledgement.mode", "implicit")) {
      var all = new ArrayList<String>();
      while (all.size() < expected) all.addAll(shown(poll(consumer)));
      print(all);
    }
  }

  static void administration() throws Exception {
    begin("administration", 5);
    admin.deleteRecords(Map.of(partition(), RecordsToDelete.beforeOffset(2))).all().get();
    Callable<?> reset = () -> admin.alterShareGroupOffsets(name, Map.of(partition(), 3L)).all().get();
    Callable<?> delete = () -> admin.deleteShareGroups(List.of(name)).all().get();
    try (var consumer = consumer()) {
      take(consumer, 3, offset -> ACCEPT);
      attempt("reset with a member", reset);
      attempt("delete with a member", delete);
    }
    var offsets = Map.of(partition(), new OffsetAndMetadata(1));
    attempt("commit as a consumer group", () -> admin.alterConsumerGroupOffsets(name, offsets).all().get());
    var text = new StringDeserializer();
    try (var classic = new KafkaConsumer<>(settings("group.id", name), text, text)) {
      classic.subscribe(List.of(name));
      attempt("join as a consumer group", () -> classic.poll(Duration.ofSeconds(20)));
    }
    for (var change : List.of(reset, delete)) {
      attempt(change == reset ? "reset" : "delete", change);
      try (var consumer = consumer()) {
        take(consumer, 2, offset -> ACCEPT);
      }
    }
  }

  static void kill() throws Exception {
    begin("kill", 6);
    try (var consumer = consumer()) {
      take(consumer, 6, offset -> List.of(RELEASE, ACCEPT, REJECT).get(offset % 3));
      var held = poll(consumer);
      print("held " + shown(held));
      produce(2);
      var topic = admin.describeTopics(List.of(name)).allTopicNames().get().get(name);
      print("kill " + topic.partitions().get(0).leader().id());
      System.in.read();
      held.forEach(consumer::acknowledge);
      print("the lost locks are refused: " + !commit(consumer).isEmpty());
      // A new leader may deliver the last two only in a later poll, when its high watermark has risen.
      var all = new ArrayList<String>();
      var errors = "";
      while (all.size() < 4) {
        var records = poll(consumer);
        records.forEach(consumer::acknowledge);
        all.addAll(shown(records));
        errors += commit(consumer);
      }
      print(all + errors);
    }
    progress();
  }

  static void begin(String scenario, int records, String... groupSettings) throws Exception {
    name = scenario;
    print("# " + name);
    var changes = new ArrayList<AlterConfigOp>();
    var all = pairs(groupSettings);
    all.put("share.auto.offset.reset", "earliest");
    all.forEach((key, value) ->
        changes.add(new AlterConfigOp(new ConfigEntry(key, (String) value), AlterConfigOp.OpType.SET)));
    var group = new ConfigResource(ConfigResource.Type.GROUP, name);
    admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
    admin.createTopics(List.of(new NewTopic(name, 1, (short) servers.split(",").length))).all().get();
    produce(records);
  }

  static void take(ShareConsumer<String, String> consumer, int count, Function<Integer, AcknowledgeType> typeOf) {
    for (int taken = 0; taken < count; ) {
      var records = poll(consumer);
      for (var record : records) consumer.acknowledge(record, typeOf.apply((int) record.offset()));
      print(shown(records) + commit(consumer));
      taken += records.count();
    }
  }

  static ConsumerRecords<String, String> poll(ShareConsumer<String, String> consumer) {
    for (long end = System.currentTimeMillis() + 60_000; System.currentTimeMillis() < end; ) {
      var records = consumer.poll(POLL);
      if (!records.isEmpty()) return records;
    }
    throw new IllegalStateException("no records");
  }

  /** Returns the names of the errors. */
  static String commit(ShareConsumer<String, String> consumer) {
    return consumer.commitSync().values().stream().flatMap(Optional::stream)
        .map(error -> " " + error.getClass().getSimpleName()).reduce("", String::concat);
  }

  /** Leaves out the start offset: Apache Kafka reports the one from before the last acknowledgement. */
  static void progress() throws Exception {
    var offsets = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()));
    var info = offsets.all().get().get(name).get(partition());
    print("lag " + info.lag().orElse(-1L));
  }

  static void attempt(String what, Callable<?> action) {
    try {
      action.call();
      print(what + ": ok");
    } catch (Exception error) {
      print(what + ": " + (error.getCause() == null ? error : error.getCause()).getClass().getSimpleName());
    }
  }

  static List<String> shown(ConsumerRecords<String, String> records) {
    var all = new ArrayList<String>();
    for (var record : records) all.add(record.offset() + "#" + record.deliveryCount().get());
    return all;
  }

  static ShareConsumer<String, String> consumer(String... more) {
    var all = settings("group.id", name, "share.acknowledgement.mode", "explicit");
    all.putAll(pairs(more));
    var consumer = new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(name));
    return consumer;
  }

  static Producer<String, String> producer(String... more) {
    var all = settings(more);
    all.put("linger.ms", "10000");
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  static void produce(int count) {
    try (var producer = producer()) {
      send(producer, count);
    }
  }

  /** Sends one batch. */
  static void send(Producer<String, String> producer, int count) {
    for (int i = 0; i < count; i++) producer.send(new ProducerRecord<>(name, "job"));
    producer.flush();
  }

  static Map<String, Object> settings(String... more) {
    var all = pairs(more);
    all.put("bootstrap.servers", servers);
    return all;
  }

  static Map<String, Object> pairs(String... words) {
    var all = new HashMap<String, Object>();
    for (int i = 0; i < words.length; i += 2) all.put(words[i], words[i + 1]);
    return all;
  }

  static TopicPartition partition() {
    return new TopicPartition(name, 0);
  }

  static void print(Object line) {
    System.out.println(line);
  }
}
