import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.apache.avro.Schema;

/** Reads a schema from each line, and prints it as Avro does, or "refused". */
public class Prints {
  public static void main(String[] args) {
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    for (var lines = new Scanner(System.in, StandardCharsets.UTF_8); lines.hasNextLine(); ) {
      try {
        out.println(new Schema.Parser().parse(lines.nextLine()));
      } catch (RuntimeException refusal) {
        out.println("refused");
      }
    }
  }
}
