import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;

/** Results that have changed since JDK 17, and their neighbours. */
public class Jdk25 {
  static void show(Callable<Object> call) {
    try {
      System.out.println(call.call());
    } catch (Exception e) {
      System.out.println(e);
    }
  }

  static StringBuilder abc() {
    return new StringBuilder("abc");
  }

  static void numbers() {
    show(() -> 2e23 + " " + 1700000000000123456.0 + " " + Double.MIN_VALUE + " " + 2 * Double.MIN_VALUE);
    show(() -> (float) Integer.MAX_VALUE + " " + (float) (1L << 53) + " " + String.format("%.1f", 2e23));
    for (String text : List.of(" 5x ", "1.2.3", " 1.5 ")) show(() -> Double.parseDouble(text));
    for (float power = 1.4e-45f; power <= 3e38f; power *= 2) System.out.print(power + " ");
    System.out.println();
  }

  static void indexes() {
    show(() -> "订单".charAt(5));
    show(() -> "ab".codePointAt(-1));
    show(() -> "ab".substring(5));
    show(() -> abc().insert(5, "x"));
    show(() -> abc().insert(-1, "x"));
    show(() -> abc().replace(5, 7, "x"));
    show(() -> abc().deleteCharAt(3));
    show(() -> abc().substring(1, 9));
    show(() -> List.of(1, 2).get(2));
    show(() -> List.of(1, 2, 3).get(3));
    show(() -> Stream.of(1).toList().get(3));
  }

  static void boundaries() {
    for (String pattern : List.of("\\b", "\\B", "(?U)\\b"))
      show(() -> "hello世界 caf\u00e9 cafe\u0301 x_1".replaceAll(pattern, "|"));
  }

  static void copies(int size) {
    Map<String, Integer> all = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) all.put("k" + i * 37, i);
    show(() -> new HashMap<>(all).keySet());
    show(() -> new HashSet<>(all.keySet()));
    show(() -> new ConcurrentHashMap<>(all).keySet());
    Map<String, Integer> begun = new ConcurrentHashMap<>();
    begun.put("first", 1);
    begun.putAll(all);
    show(() -> begun.keySet());
    Properties properties = new Properties();
    properties.putAll(all);
    show(() -> properties.keySet());
  }

  static <T> int count(T... items) {
    return items.length;
  }

  static void arraysAsElements() {
    show(() -> List.of(new double[3]).size() + " " + Stream.of(new int[3]).count() + " " + count(new char[3]));
    show(() -> Arrays.asList(new int[] {1, 2}).get(0)[1] + " " + Arrays.asList(new Integer[3]).size());
  }

  public static void main(String[] args) throws Exception {
    numbers();
    indexes();
    boundaries();
    for (int size : new int[] {0, 3, 6, 11, 12, 13, 24}) copies(size);
    arraysAsElements();
    Properties settings = new Properties();
    for (String name : List.of("zeta", "alpha", "bootstrap.servers", "Mid")) settings.put(name, "1");
    try (Writer writer = new FileWriter("sorted.properties")) {
      settings.store(writer, null);
    }
    show(() -> Files.readString(Path.of("sorted.properties")).replaceAll("#.*\n", ""));
  }
}
