package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lets a test give options in the words with which the messages advise them. */
final class CsvArguments {
  private static final Set<String> SWITCHES = Set.of("--trim", "--raw-values");

  private CsvArguments() {}

  static CsvOptions parse(String... arguments) {
    Map<String, String> given = new HashMap<>();
    Deque<String> rest = new ArrayDeque<>(List.of(arguments));
    while (!rest.isEmpty()) {
      String[] parts = rest.pop().split("=", 2);
      given.put(
          parts[0], parts.length == 2 ? parts[1] : SWITCHES.contains(parts[0]) ? "" : rest.pop());
    }
    String headerLine = given.get("--header-line");
    String skipped = given.get("--skip-columns");
    String emptyRows = given.get("--empty-rows");
    return new CsvOptions(
        given.get("--delimiter"),
        headerLine == null ? null : Long.valueOf(headerLine),
        Long.parseLong(given.getOrDefault("--from-line", "1")),
        Long.parseLong(given.getOrDefault("--to-line", Long.toString(Long.MAX_VALUE))),
        skipped == null ? List.of() : List.of(skipped.split(",", -1)),
        given.get("--decimal"),
        given.get("--date-format"),
        given.get("--null"),
        emptyRows == null ? null : CsvOptions.EmptyRows.valueOf(emptyRows),
        given.containsKey("--trim"),
        given.containsKey("--raw-values"));
  }
}
