package dev.lockstep.testkit.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of statements for an empty database, with PostgreSQL's recorded answers:
 *
 * <pre>
 * SELECT name, price * ? AS total
 *   FROM item
 * ? integer 2
 * &gt; name text | total numeric
 * &gt; pen | 3.00
 * </pre>
 *
 * <p>Indented lines continue a statement. Each line with {@code ?} is a {@link BoundValue}. The
 * lines with {@code >} are the record: labels and types and then the rows, or an update count. It
 * is made in UTC. Where another {@link Zone} gives another answer, its record follows. A statement
 * may have one prefix:
 *
 * <ul>
 *   <li>{@code fails 23505:} both systems fail with this SQLSTATE
 *   <li>{@code refused 0AL01:} Lockstep fails with this SQLSTATE, and PostgreSQL is not asked
 *   <li>{@code warns:} Lockstep also gives a warning
 *   <li>{@code quiet:} Lockstep gives no warning
 *   <li>{@code unordered:} the rows are sorted before they are compared
 * </ul>
 */
record Script(String name, List<String> lines) {
  static final Path FILES = Path.of("src/test/resources/postgres");

  private static final String PARAMETER = "? ";
  private static final int TITLE_CHARACTERS_MAX = 72;
  private static final Pattern PREFIX =
      Pattern.compile("(?:(fails|refused) (\\w{5})|(warns|quiet|unordered)):\\s+");

  /**
   * One statement of a script.
   *
   * @param title names the case in the {@link PublishedDifferences}
   * @param end the index of the line after the statement and its parameters
   * @param prefix the kind of the prefix, such as {@code fails}, or empty
   * @param records the answer in UTC, and those in other zones that differ from it
   */
  record Case(
      String title,
      int end,
      String prefix,
      String sql,
      List<BoundValue> parameters,
      Map<Zone, Answer> records) {
    Answer recordIn(Zone zone) {
      return records.getOrDefault(zone, records.get(Zone.UTC));
    }
  }

  /** Reads all scripts, or those that {@code -Dlockstep.scripts=enums,json} names. */
  static List<Script> chosen() throws IOException {
    String names = System.getProperty("lockstep.scripts");
    return names == null ? all() : read(List.of(names.split(",", -1)));
  }

  /** Whether the script creates schemas of its own. */
  boolean isAboutSchemas() {
    return name().startsWith("schemas");
  }

  static List<Script> all() throws IOException {
    try (Stream<Path> files = Files.list(FILES.resolve("scripts"))) {
      return read(
          files.map(file -> file.getFileName().toString().replace(".sql", "")).sorted().toList());
    }
  }

  private static List<Script> read(List<String> names) throws IOException {
    List<Script> scripts = new ArrayList<>();
    for (String name : names) {
      scripts.add(new Script(name, Files.readAllLines(fileOf(name))));
    }
    return scripts;
  }

  static Path fileOf(String name) {
    return FILES.resolve("scripts").resolve(name + ".sql");
  }

  List<Case> cases() {
    List<Case> cases = new ArrayList<>();
    Map<String, Integer> occurrences = new HashMap<>();
    int next = 0;
    while (next < lines.size()) {
      String first = lines.get(next++);
      if (first.isBlank() || first.startsWith("--")) {
        continue;
      }
      List<String> rest = linesWith(" ", next);
      List<String> parameters = linesWith(PARAMETER, next + rest.size());
      int end = next + rest.size() + parameters.size();
      Map<Zone, Answer> records = new EnumMap<>(Zone.class);
      next = end;
      for (Zone zone : Zone.values()) {
        List<String> record = linesWith(zone.mark, next);
        next += record.size();
        if (zone == Zone.UTC || !record.isEmpty()) {
          records.put(zone, Answer.parse(record));
        }
      }

      String text = rest.isEmpty() ? first : first + "\n " + String.join("\n ", rest);
      Matcher prefix = PREFIX.matcher(text);
      boolean hasPrefix = prefix.lookingAt();
      String sql = hasPrefix ? text.substring(prefix.end()) : text;
      String title = titleOf(sql);
      int occurrence = occurrences.merge(title, 1, Integer::sum);
      String state = hasPrefix ? prefix.group(2) : null;
      cases.add(
          new Case(
              occurrence == 1 ? title : title + " #" + occurrence,
              end,
              hasPrefix ? prefix.group(state == null ? 3 : 1) : "",
              sql,
              parameters.stream().map(BoundValue::parse).toList(),
              state == null ? records : Map.of(Zone.UTC, Answer.failure(state, ""))));
    }
    return cases;
  }

  /** Returns the lines from an index on that have a given start, without that start. */
  private List<String> linesWith(String start, int from) {
    return lines.subList(from, lines.size()).stream()
        .takeWhile(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .toList();
  }

  private String titleOf(String sql) {
    String line = sql.replaceAll("\\s+", " ");
    int[] start = line.codePoints().limit(TITLE_CHARACTERS_MAX).toArray();
    return name + ": " + new String(start, 0, start.length).strip();
  }

  /** Returns UTC, and the zones in which PostgreSQL answers otherwise. */
  List<Zone> zones() {
    return cases().stream()
        .flatMap(each -> each.records().keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns a copy with other records, given the answers in the order of the cases. */
  Script withRecords(Map<Zone, List<Answer>> answers) {
    Map<Integer, List<String>> byEnd = new HashMap<>();
    for (Case each : cases()) {
      int index = byEnd.size();
      List<String> inUtc = answers.get(Zone.UTC).get(index).record();
      List<String> records = new ArrayList<>();
      for (Zone zone : Zone.values()) {
        List<String> record = answers.get(zone).get(index).record();
        if (zone == Zone.UTC || !record.equals(inUtc)) {
          record.forEach(line -> records.add(zone.mark + line));
        }
      }
      byEnd.put(each.end(), records);
    }
    List<String> renewed = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (Stream.of(Zone.values()).noneMatch(zone -> line.startsWith(zone.mark))) {
        renewed.add(line);
      }
      renewed.addAll(byEnd.getOrDefault(i + 1, List.of()));
    }
    return new Script(name, renewed);
  }

  @Override
  public String toString() {
    return name;
  }
}
