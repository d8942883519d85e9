package dev.lockstep.cli;

import static dev.lockstep.cli.GeneratedPage.header;
import static dev.lockstep.cli.GeneratedPage.row;
import static java.util.stream.Collectors.joining;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the tables of ERRORS.md. The code decides which SQLSTATEs have a row. The explanations are
 * written in the page itself, and survive its renewal.
 */
final class ErrorReference {
  private ErrorReference() {}

  /** Returns the SQLSTATEs of the nodes, the driver and the protocol between them. */
  static SortedSet<String> codes() {
    SortedSet<String> codes = new TreeSet<>(List.of(SqlModes.SCHEMA_CHANGED, Limits.TLS_REQUIRED));
    Stream.of(SqlState.values()).map(SqlState::code).forEach(codes::add);
    Stream.of(DriverSqlState.values()).map(DriverSqlState::code).forEach(codes::add);
    return codes;
  }

  /**
   * Returns the table of the codes that have one of the prefixes. A new code gets an empty row.
   *
   * @param prefixes separated by spaces
   */
  static String table(String prefixes, String page) {
    return header("SQLSTATE", "meaning", "what to do")
        + codes().stream()
            .filter(code -> Stream.of(prefixes.split(" ")).anyMatch(code::startsWith))
            .map(code -> rowOf(code, page))
            .collect(joining());
  }

  private static String rowOf(String code, String page) {
    return page.lines()
        .filter(line -> line.startsWith("| " + code + " |"))
        .map(line -> line + "\n")
        .findFirst()
        .orElseGet(() -> row(code, "", ""));
  }

  /** Returns the table of the driver's subclasses of {@code SQLException}, with their codes. */
  static String exceptions() {
    Map<String, String> byClass = new LinkedHashMap<>();
    for (String code : codes()) {
      String name = DriverSqlState.exception(code, 0, "", null).getClass().getSimpleName();
      byClass.merge(name, code, (earlier, next) -> earlier + ", " + next);
    }
    byClass.remove("SQLException");
    return header("class", "SQLSTATEs")
        + byClass.entrySet().stream()
            .map(entry -> row("`" + entry.getKey() + "`", entry.getValue()))
            .collect(joining());
  }
}
