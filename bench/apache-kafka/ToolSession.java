import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Permission;
import java.security.Policy;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs Kafka's tools one after another in one JVM, because starting a JVM for each of a hundred
 * commands takes minutes. Each input line is a JSON object with the main class, its arguments and
 * its standard input. Each output line has the tool's output and exit status in the same form.
 * Needs Java 17 to 23, where System.exit can be caught.
 */
@SuppressWarnings("removal")
public final class ToolSession {
  /**
   * A stream whose target can change. The tools and their log keep the streams that they find
   * first, so the streams themselves must stay.
   */
  private static final class Target extends OutputStream {
    private volatile ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
      bytes.write(value);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
      bytes.write(from, offset, length);
    }

    String take() {
      String text = bytes.toString(StandardCharsets.UTF_8);
      bytes = new ByteArrayOutputStream();
      return text;
    }
  }

  /**
   * Called for System.exit. The tool's thread then waits for ever, so that the tool does nothing
   * more.
   */
  @SuppressWarnings("removal")
  private static final class Exits extends SecurityManager {
    @Override
    public void checkPermission(Permission permission) {
      // All other permissions are granted.
    }

    @Override
    public void checkExit(int exitCode) {
      status.complete(exitCode);
      while (true) LockSupport.park();
    }
  }

  private static final Target OUT = new Target();
  private static final Target ERR = new Target();
  private static volatile CompletableFuture<Integer> status = new CompletableFuture<>();

  public static void main(String[] ignored) throws Exception {
    PrintStream answers = new PrintStream(new FileOutputStream(FileDescriptor.out), true, "UTF-8");
    InputStream commands = System.in;
    System.setOut(new PrintStream(OUT, true, "UTF-8"));
    System.setErr(new PrintStream(ERR, true, "UTF-8"));
    Policy.setPolicy(new Policy() {
      @Override
      public boolean implies(ProtectionDomain domain, Permission permission) {
        return true;
      }
    });
    System.setSecurityManager(new Exits());
    ObjectMapper json = new ObjectMapper();
    try (Scanner lines = new Scanner(commands, StandardCharsets.UTF_8)) {
      while (lines.hasNextLine()) {
        JsonNode command = json.readTree(lines.nextLine());
        int exitCode = run(command);
        Map<String, Object> answer =
            Map.of("exitCode", exitCode, "stdout", OUT.take(), "stderr", ERR.take());
        answers.println(json.writeValueAsString(answer));
      }
    }
    Runtime.getRuntime().halt(0);
  }

  /** Kafka 4 has moved some tools to another package. */
  private static Class<?> classOf(String name) throws ClassNotFoundException {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException moved) {
      return Class.forName("org.apache.kafka.tools" + name.substring(name.lastIndexOf('.')));
    }
  }

  private static int run(JsonNode command) throws Exception {
    status = new CompletableFuture<>();
    System.setIn(new ByteArrayInputStream(command.get("stdin").asText().getBytes(StandardCharsets.UTF_8)));
    String[] args = new String[command.get("args").size()];
    for (int i = 0; i < args.length; i++) args[i] = command.get("args").get(i).asText();
    Class<?> tool = classOf(command.get("main").asText());
    Thread thread = new Thread(() -> {
      try {
        tool.getMethod("main", String[].class).invoke(null, (Object) args);
        status.complete(0);
      } catch (java.lang.reflect.InvocationTargetException thrown) {
        // Prints an uncaught exception as the JVM does.
        System.err.print("Exception in thread \"main\" ");
        thrown.getCause().printStackTrace();
        status.complete(1);
      } catch (ReflectiveOperationException error) {
        throw new IllegalStateException(error);
      }
    });
    thread.setDaemon(true);
    thread.start();
    return status.get(120, TimeUnit.SECONDS);
  }
}
