import java.text.*;
import java.time.*;
import java.time.format.*;
import java.util.*;
import java.util.concurrent.Callable;

/** Zones, changes of the clocks, and times that cannot be read or do not exist. */
public class Zones {
  static void show(Callable<Object> call) {
    try {
      System.out.println(call.call());
    } catch (DateTimeException e) {
      // Java goes on with the fields that it has found.
      System.out.println(e.toString().replaceAll("(TemporalAccessor|Conflict found):.*", "$1"));
    } catch (Exception e) {
      System.out.println("other: " + e.getClass().getName());
    }
  }

  static void ids() {
    for (String id : "Z UTC GMT+8 UTC-03:30 UT+0 +8 -0530 +08:00 +19 8 Asia/Shanghai Asia/Kolkata asia/shanghai Asia/Nowhere CST PRC 上海".split(" ")) {
      show(() -> Instant.EPOCH.atZone(ZoneId.of(id)) + " " + ZoneId.of(id).hashCode());
      SimpleDateFormat format = new SimpleDateFormat("HH:mm Z");
      format.setTimeZone(TimeZone.getTimeZone(id));
      show(() -> format.format(new Date(0)));
    }
    show(() -> List.of(ZoneOffset.ofHours(8), ZoneOffset.ofHours(-3), ZoneOffset.UTC));
    show(() -> ZoneOffset.ofHours(8).equals(ZoneId.of("+08:00")) + " " + ZoneOffset.UTC.equals(ZoneId.of("UTC")));
  }

  static void changes(String id, int month, int day) throws ParseException {
    ZoneId zone = ZoneId.of(id);
    SimpleDateFormat format = new SimpleDateFormat("yyyy-MM-dd'T'HH:mm");
    format.setTimeZone(TimeZone.getTimeZone(id));
    for (int hour = 0; hour < 4; hour++) {
      LocalDateTime time = LocalDateTime.of(2024, month, day, hour, 30);
      System.out.println(time.atZone(zone) + " " + format.parse(time.toString()).toInstant());
    }
    System.out.println(LocalDate.of(2024, month, day).atStartOfDay(zone).toInstant());
  }

  static void comparisons() {
    ZonedDateTime berlin = ZonedDateTime.of(LocalDate.of(2024, 1, 31).atTime(12, 0), ZoneId.of("Europe/Berlin"));
    ZonedDateTime paris = berlin.withZoneSameInstant(ZoneId.of("Europe/Paris"));
    ZonedDateTime tokyo = berlin.toLocalDateTime().atZone(ZoneId.of("Asia/Tokyo"));
    for (ZonedDateTime other : List.of(berlin, paris, tokyo))
      show(() -> berlin.equals(other) + " " + berlin.compareTo(other) + " " + other.hashCode() + " " + other.getOffset());
    LocalDate date = berlin.toLocalDate();
    for (LocalDate other : List.of(date.plusMonths(1), date.minusYears(4), date.minusMonths(14), date.minusDays(9)))
      show(() -> other + " " + date.compareTo(other) + " " + date.atStartOfDay().compareTo(other.atTime(1, 2)));
    for (Object each : List.of(berlin, date, LocalTime.of(1, 2), berlin.getZone()))
      show(() -> each + " " + each.getClass().getName() + " " + (each instanceof LocalDate));
  }

  static void fields() {
    show(() -> LocalDate.of(2023, 2, 29));
    show(() -> LocalDate.of(2023, 4, 31));
    show(() -> LocalDate.of(2023, 13, 1));
    show(() -> LocalDate.of(2023, 1, 0));
    show(() -> LocalDate.of(24, 1, 1));
    show(() -> Instant.ofEpochSecond(1735576205120L) + " " + LocalDate.of(-5, 1, 1) + " " + LocalDate.of(123456, 1, 1));
    show(() -> LocalTime.of(24, 0));
    show(() -> LocalDateTime.of(2023, 1, 1, 1, 60));
    show(() -> DateTimeFormatter.ofPattern("yyyy").format(Instant.EPOCH));
    show(() -> LocalDate.of(2023, 1, 1).format(DateTimeFormatter.ofPattern("yyyy HH")));
    show(() -> LocalDateTime.of(2023, 1, 1, 1, 1).format(DateTimeFormatter.ofPattern("XXX")));
  }

  static void read(DateTimeFormatter format, String... texts) {
    for (String text : texts) {
      show(() -> LocalDate.parse(text, format));
      show(() -> LocalDateTime.parse(text, format));
    }
  }

  static void texts() {
    read(DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.US), "2023-02-30", "2023-02-32", "0000-00-00", "2023-13-01", "2023-1-01", "20231-01-01", "2023-01-01 ", "");
    read(DateTimeFormatter.ofPattern("y/M/d", Locale.US), "2024/01/05", "24/1/5", "2024/1/x");
    read(DateTimeFormatter.ofPattern("yyyyMMddHHmmssSSS", Locale.US), "20240102030405678", "2024010203040567");
    read(DateTimeFormatter.ofPattern("yyyyMdd", Locale.US), "2024105");
    read(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.US), "2023-12-31 24:00", "2023-12-31 24:01", "2023-12-31 23:60");
    read(DateTimeFormatter.ofPattern("EEE, d MMM yyyy h:mm a", Locale.US), "Fri, 5 Jan 2024 12:05 AM", "Sat, 5 Jan 2024 1:05 PM", "Fri, 5 jan 2024 1:05 PM");
    read(DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX", Locale.US), "2024-01-02T03:04:05+08:00", "2024-01-02T03:04:05");
    read(DateTimeFormatter.ofPattern("yyyy-MM-dd hh:mm", Locale.US), "2024-01-02 03:04");
    for (String text : List.of("2024-01-01 10:00", "2024-01-01T10:00:5", "2023-02-29T10:00", "2024-01-01T24:00", "2024-01-01t10:00:01.5"))
      show(() -> LocalDateTime.parse(text));
    show(() -> LocalDate.parse("2023-02-30", DateTimeFormatter.ISO_LOCAL_DATE));
    for (String text : List.of("2024-01-01T10:00:00+08:00", "2024-01-01T10:00Z", "2024-01-01T10:00:00", "2023-02-29T10:00:00Z", "2016-12-31T23:59:60Z", "2024-01-01T24:00:00Z"))
      show(() -> Instant.parse(text));
  }

  public static void main(String[] args) throws Exception {
    ids();
    changes("Europe/Berlin", 3, 31);
    changes("Europe/Berlin", 10, 27);
    changes("America/New_York", 11, 3);
    changes("America/Santiago", 9, 8);
    comparisons();
    fields();
    texts();
    try {
      "a".split("(a");
    } catch (IllegalArgumentException e) {
      System.out.println(e.getMessage());
    }
  }
}
