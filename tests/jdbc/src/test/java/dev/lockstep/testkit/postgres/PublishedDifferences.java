package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.postgres.Script.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where the answers differ from pgjdbc's. Each paragraph of the file is a kind of difference that
 * the manual names.
 *
 * @param listed the {@link Answer#facts} that differ, by a case's title
 */
record PublishedDifferences(Map<String, Map<String, String>> listed) {
  static final Path FILE = Script.FILES.resolve("differences.txt");

  static PublishedDifferences read() throws IOException {
    Map<String, Map<String, String>> cases = new LinkedHashMap<>();
    Map<String, String> facts = new LinkedHashMap<>();
    for (String line : Files.readAllLines(FILE)) {
      if (line.startsWith("  ")) {
        String[] fact = line.substring(2).split(": ", 2);
        facts.put(fact[0], fact[1]);
      } else if (!line.isEmpty() && !line.startsWith("--")) {
        facts = cases.computeIfAbsent(line, _ -> new LinkedHashMap<>());
      }
    }
    return new PublishedDifferences(cases);
  }

  /** Returns the headings of the paragraphs. */
  static List<String> kinds() throws IOException {
    return Files.readAllLines(FILE).stream()
        .filter(line -> line.startsWith("-- # "))
        .map(line -> line.substring("-- # ".length()))
        .toList();
  }

  /** Returns the unexpected facts of an answer as lines for the file, or no lines. */
  List<String> unexpected(Case asked, Zone zone, Answer answer) {
    Map<String, String> recorded = asked.recordIn(zone).facts();
    Map<String, String> inUtc = asked.recordIn(Zone.UTC).facts();
    Map<String, String> known = listed.getOrDefault(asked.title(), Map.of());
    Map<String, String> actual = answer.facts();
    Set<String> facts = new LinkedHashSet<>(List.of("outcome"));
    if (answer.outcome().equals(recorded.get("outcome"))) {
      facts.addAll(recorded.keySet());
      facts.addAll(actual.keySet());
    }
    List<String> lines = new ArrayList<>();
    for (String fact : facts) {
      String right = recorded.getOrDefault(fact, "");
      String name = right.equals(inUtc.getOrDefault(fact, "")) ? fact : fact + " in " + zone;
      String value = actual.getOrDefault(fact, "");
      boolean isWrong = !value.equals(right) && !mayBeListed(recorded, fact, value);
      if (isWrong || !value.equals(known.getOrDefault(name, right))) {
        lines.add("  " + name + ": " + value);
        lines.add(
            "-- pgjdbc in %s: %s%s"
                .formatted(
                    zone, right, isWrong ? "; WRONG " + answer.message().replace('\n', ' ') : ""));
      }
    }
    if (asked.prefix().equals("warns") && answer.message().isEmpty()) {
      lines.add("-- WRONG: no warning");
    } else if (asked.prefix().equals("quiet") && !answer.message().isEmpty()) {
      lines.add("-- WRONG: " + answer.message());
    }
    if (!lines.isEmpty()) {
      lines.add(0, asked.title());
    }
    return lines;
  }

  /**
   * A statement may be refused by name. A label, a type or the form of a value may differ, but
   * never a value itself.
   */
  private static boolean mayBeListed(Map<String, String> recorded, String fact, String value) {
    if (fact.equals("outcome") || !recorded.containsKey(fact)) {
      return value.equals("0AL01");
    } else if (!fact.startsWith("values")) {
      return true;
    }
    return recorded.get(fact.replace("values", "type")).matches("text|varchar")
        ? withOffsets(recorded.get(fact)).equals(withOffsets(value))
        : Values.differOnlyInForm(recorded.get(fact), value);
  }

  private static String withOffsets(String text) {
    return text.replace("CEST", "+02")
        .replace("CET", "+01")
        .replace("PDT", "-07")
        .replace("PST", "-08");
  }
}
