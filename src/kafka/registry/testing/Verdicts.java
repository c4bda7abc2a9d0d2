import java.util.Scanner;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** Reads pairs of lines, a reader's and a writer's schema, and prints Avro's verdict on each. */
public class Verdicts {
  public static void main(String[] args) {
    for (var lines = new Scanner(System.in); lines.hasNextLine(); ) {
      Schema reader = new Schema.Parser().parse(lines.nextLine());
      Schema writer = new Schema.Parser().parse(lines.nextLine());
      System.out.println(SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getType());
    }
  }
}
