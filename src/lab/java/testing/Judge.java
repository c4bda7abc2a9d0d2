package judge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import javax.tools.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;

/** Compiles programs, and runs each one's topology in the test driver. The twin of run-translated.ts. */
public class Judge {
  static class Created extends Error {
    Topology topology;
    Properties properties;
  }

  /** Stands in for `new KafkaStreams`, and ends the program. */
  public static KafkaStreams create(Topology topology, Properties properties) {
    var created = new Created();
    created.topology = topology;
    created.properties = properties;
    throw created;
  }

  /** The working directory has input.json, and a directory of sources for each program. */
  public static void main(String[] args) throws Exception {
    var json = new ObjectMapper();
    var input = json.readTree(new File("input.json"));
    var javac = ToolProvider.getSystemJavaCompiler();
    var files = javac.getStandardFileManager(null, null, UTF_8);
    var results = new ArrayList<List<String>>();
    for (var name : input.get("classes")) {
      var directory = new File("" + results.size());
      var found = new DiagnosticCollector<JavaFileObject>();
      javac.getTask(null, files, found, List.of("-proc:none", "--release", "17"), null, files.getJavaFileObjects(directory.listFiles())).call();
      var error = found.getDiagnostics().stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR).findFirst();
      results.add(error.isPresent()
          ? List.of("rejected", error.get().getMessage(Locale.ROOT).lines().limit(2).reduce("", String::concat), "" + error.get().getLineNumber())
          : start(directory, name.asText(), input.get("rows")));
    }
    json.writeValue(new File("output.json"), results);
  }

  static List<String> start(File directory, String name, JsonNode rows) throws Exception {
    try {
      var loader = new URLClassLoader(new URL[] {directory.toURI().toURL()});
      loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    } catch (InvocationTargetException | ExceptionInInitializerError e) {
      if (e.getCause() instanceof Created created) return run(created, rows);
    }
    return List.of("does not start");
  }

  static List<String> run(Created program, JsonNode rows) {
    // A lambda's name contains its address.
    var description = program.topology.describe().toString().replaceAll("\\w+\\$\\$Lambda[^)]*", "function");
    var results = new ArrayList<>(List.of(description));
    var sources = java.util.regex.Pattern.compile("topics: \\[([^\\]]+)(?<!-repartition)]");
    program.properties.put("state.dir", "state");
    var driver = new TopologyTestDriver(program.topology, program.properties);
    long time = 0;
    for (var row : rows) {
      time = row.path(2).asLong(time + 700);
      for (var source : sources.matcher(description).results().toList()) {
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
          driver.createInputTopic(source.group(1), new StringSerializer(), new StringSerializer())
              .pipeInput(row.get(0).textValue(), row.get(1).textValue(), time);
          results.add(printed.toString(UTF_8) + written(driver));
        } catch (RuntimeException e) {
          results.add("throws");
          driver.close();
          driver = new TopologyTestDriver(program.topology, program.properties);
        }
      }
    }
    driver.close();
    return results;
  }

  static String written(TopologyTestDriver driver) {
    var text = new StringBuilder();
    Deserializer<String> bytes = (topic, data) -> data == null ? "(null)" : new String(data, ISO_8859_1);
    for (var topic : new TreeSet<>(driver.producedTopicNames())) {
      if (topic.endsWith("-changelog") || topic.endsWith("-repartition")) continue;
      for (var each : driver.createOutputTopic(topic, bytes, bytes).readRecordsToList())
        text.append(topic + " " + each.key() + "=" + each.value() + ";");
    }
    return text.toString();
  }
}
