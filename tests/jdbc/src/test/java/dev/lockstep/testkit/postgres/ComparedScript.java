package dev.lockstep.testkit.postgres;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a script on PostgreSQL and on Lockstep, and compares the answers.
 *
 * <p>Each line holds a statement, which indented lines continue. It must succeed on both systems,
 * with the same rows in the same order, unless it has one of these prefixes:
 *
 * <ul>
 *   <li>{@code fails 23505:} both systems fail with this SQLSTATE
 *   <li>{@code refused 0AL01:} Lockstep fails with this SQLSTATE, and PostgreSQL is not asked
 *   <li>{@code warns:} the answers are equal, and Lockstep gives a warning
 * </ul>
 */
record ComparedScript(Connection postgres, Connection lockstep) {
  private static final Pattern PREFIX =
      Pattern.compile("(?:(fails|refused) (\\w{5})|(warns)):\\s+");
  private static final Pattern CHANGE = Pattern.compile("(?i)INSERT|UPDATE|DELETE|MERGE|WITH");

  /**
   * A system's answer to a statement.
   *
   * @param value the rows, the update count or the SQLSTATE
   * @param message the error or the first warning; empty if there is neither
   */
  record Answer(boolean failed, String value, String message) {
    @Override
    public String toString() {
      return value + " " + message;
    }
  }

  static List<String> statements(String script) {
    return Pattern.compile("\\R(?=\\S)")
        .splitAsStream(script)
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("--"))
        .toList();
  }

  /** Describes each statement whose answers are not as the script expects. */
  List<String> differences(String script) {
    List<String> differences = new ArrayList<>();
    for (String line : statements(script)) {
      Matcher prefix = PREFIX.matcher(line);
      boolean prefixed = prefix.lookingAt();
      String sql = prefixed ? line.substring(prefix.end()) : line;
      String state = prefixed ? prefix.group(2) : null;
      boolean refused = prefixed && "refused".equals(prefix.group(1));
      boolean warns = prefixed && prefix.group(3) != null;

      Answer expected = refused ? new Answer(true, state, "(not asked)") : answer(postgres, sql);
      Answer actual = answer(lockstep, sql);
      boolean announced = state == null ? !expected.failed() : state.equals(expected.value());
      if (!announced
          || !expected.value().equals(actual.value())
          || (warns && actual.message().isEmpty())) {
        differences.add(line + "\n  PostgreSQL: " + expected + "\n  Lockstep:   " + actual + "\n");
      }
    }
    return differences;
  }

  static Answer answer(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      String value = "done";
      if (statement.execute(sql)) {
        value = rows(statement.getResultSet());
      } else if (CHANGE.matcher(sql).lookingAt()) {
        value = "count " + statement.getUpdateCount();
      }
      SQLException warning = statement.getWarnings();
      return new Answer(false, value, warning == null ? "" : warning.getMessage());
    } catch (SQLException e) {
      return new Answer(true, String.valueOf(e.getSQLState()), e.getMessage());
    }
  }

  private static String rows(ResultSet result) throws SQLException {
    StringJoiner rows = new StringJoiner("; ", "[", "]");
    while (result.next()) {
      StringJoiner row = new StringJoiner(" | ");
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        row.add(text(result.getObject(i)));
      }
      rows.add(row.toString());
    }
    return rows.toString();
  }

  private static String text(Object value) {
    if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
    }
    if (value instanceof OffsetDateTime time) {
      return Timestamp.from(time.toInstant()).toString();
    }
    if (value instanceof LocalDateTime time) {
      return Timestamp.valueOf(time).toString();
    }
    if (value instanceof byte[] bytes) {
      return "bytes " + HexFormat.of().formatHex(bytes);
    }
    return value == null ? "<null>" : value.toString();
  }
}
