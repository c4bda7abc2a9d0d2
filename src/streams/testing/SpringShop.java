package shop;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaAdmin.NewTopics;
import org.springframework.kafka.core.KafkaTemplate;

/** Two Spring Boot applications in one JVM. The argument is the address of the broker. */
public final class SpringShop {
  /** Handles orders. A failed order goes through two retry topics, then to the dead letters. */
  @EnableAutoConfiguration
  public static class Orders {
    private final KafkaTemplate<String, String> template;

    public Orders(KafkaTemplate<String, String> template) {
      this.template = template;
    }

    @RetryableTopic(attempts = "3", backOff = @BackOff(delay = 100, multiplier = 2))
    @KafkaListener(topics = "orders", groupId = "orders")
    public void handle(ConsumerRecord<String, String> order) {
      template.send("attempts", order.value() + " in " + order.topic());
      boolean isFirst = order.topic().equals("orders");
      if (order.value().equals("poison") || (order.value().equals("flaky") && isFirst)) {
        throw new IllegalStateException("cannot handle " + order.value());
      }
    }

    @DltHandler
    public void giveUp(ConsumerRecord<String, String> order) {
      template.send("attempts", order.value() + " in " + order.topic());
    }
  }

  /** Writes an invoice for each payment in a transaction. The first try of "flaky" is aborted. */
  @EnableAutoConfiguration
  public static class Payments {
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final KafkaTemplate<String, String> template;

    public Payments(KafkaTemplate<String, String> template) {
      this.template = template;
    }

    @Bean
    public static NewTopics topics() {
      return new NewTopics(TopicBuilder.name("invoices").config("retention.ms", "86400000").build());
    }

    @KafkaListener(topics = "payments", groupId = "payments")
    public void handle(String payment) {
      template.send("invoices", "invoice for " + payment).join();
      if (payment.equals("flaky") && !hasFailed.getAndSet(true)) {
        throw new IllegalStateException("cannot handle " + payment);
      }
    }
  }

  public static void main(String[] args) {
    String[] common = {
      "spring.kafka.bootstrap-servers=" + args[0],
      "spring.kafka.consumer.auto-offset-reset=earliest",
      "logging.level.root=warn",
    };
    new SpringApplicationBuilder(Orders.class).properties(common).run();
    new SpringApplicationBuilder(Payments.class)
        .properties(common)
        .properties(
            "spring.kafka.producer.transaction-id-prefix=payments-",
            "spring.kafka.consumer.isolation-level=read_committed")
        .run();
  }
}
