import java.lang.management.ManagementFactory;
import java.util.Timer;
import java.util.TimerTask;
import javax.management.JMException;
import javax.management.ObjectName;

/** Runs Kafka and prints the gauges of a migration twice a second, so that JMX needs no port. */
public class KafkaWithGauges extends TimerTask {
    public static void main(String[] args) {
        new Timer(true).schedule(new KafkaWithGauges(), 500, 500);
        kafka.Kafka.main(args);
    }

    @Override
    public void run() {
        var server = ManagementFactory.getPlatformMBeanServer();
        try {
            for (var name : server.queryNames(new ObjectName("kafka.controller:type=KafkaController,name=*Migrat*"), null)) {
                System.out.println("gauge " + name.getKeyProperty("name") + " " + server.getAttribute(name, "Value"));
            }
        } catch (JMException removed) {
            // The node is shutting down.
        }
    }
}
