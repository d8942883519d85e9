package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/**
 * Binds each Java class in each place of {@code parameter-places.txt}. Where PostgreSQL answers,
 * Lockstep must give the same label and values, or the case must stand in {@code
 * parameter-exceptions.txt}. The values are near the ends of summer time in Berlin.
 */
@Tag("slow")
@ExtendWith(InUtc.class)
final class BoundTypesComparisonIT {
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE item (id int PRIMARY KEY, paid boolean, qty int, price numeric(8,2),"
              + " x float8, name text, data bytea, token uuid, due date, opens time,"
              + " seen timestamp, sent timestamptz, span interval, ids bigint[])",
          "INSERT INTO item VALUES (1, true, 7, 12.55, 2.5, '7', '\\x0102',"
              + " 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '2026-10-24', '08:00',"
              + " '2026-10-25 00:30', '2026-10-24 22:00+02', '1 day', '{1,10,9}')",
          "CREATE FUNCTION twice(n bigint) RETURNS bigint RETURN n * 2",
          "CREATE FUNCTION kind(n int) RETURNS text RETURN 'int'",
          "CREATE FUNCTION kind(n bigint) RETURNS text RETURN 'bigint'",
          "CREATE FUNCTION kind(n text) RETURNS text RETURN 'text'",
          "CREATE FUNCTION kind(n date) RETURNS text RETURN 'date'");

  private static final List<String> COLUMNS =
      List.of("paid qty price x name data token due opens seen sent span ids".split(" "));

  private static final Pattern FRACTION = Pattern.compile("\\d+\\.\\d+");

  private static final List<String> TEXTS = List.of("text", "varchar", "bytea", "jsonb");

  private record Outcome(String label, String type, List<String> values) {}

  private final List<String> exceptions = new ArrayList<>();
  private int compared;

  @Test
  void everyClassAgreesInEveryPlace(@TempDir Path directory, @TempDir Path data) throws Exception {
    Zone.BERLIN.enter();
    try (PostgresServer server = PostgresServer.start(data);
        LocalCluster node = LocalCluster.start(directory, 1);
        Connection postgres = server.connect();
        Connection lockstep = DriverManager.getConnection(node.jdbcUrl() + ScriptNode.PATIENCE)) {
      // In its binary format, pgjdbc gives arrays and bytes other strings.
      postgres.unwrap(PGConnection.class).setPrepareThreshold(0);
      for (Connection connection : List.of(postgres, lockstep)) {
        try (Statement statement = connection.createStatement()) {
          for (String sql : SCHEMA) {
            statement.execute(sql);
          }
        }
        connection.setAutoCommit(false);
      }
      for (String place : linesOf("parameter-places.txt")) {
        for (String column : place.contains("$") ? COLUMNS : List.of("")) {
          compare(place.replace("$", column), postgres, lockstep);
        }
      }
    }
    Files.write(Path.of("target/parameter-exceptions.txt"), exceptions);
    assertThat(exceptions).containsExactlyElementsOf(linesOf("parameter-exceptions.txt"));
    assertThat(compared).isGreaterThan(2_000);
  }

  private static List<Object> values() {
    return Arrays.asList(
        true,
        (short) 2,
        3,
        10L,
        new BigDecimal("2.50"),
        1.5,
        0.25f,
        "7",
        new byte[] {1, 2},
        UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"),
        LocalDate.parse("2026-03-29"),
        LocalTime.parse("10:30"),
        LocalDateTime.parse("2026-10-24T22:00"),
        OffsetDateTime.parse("2026-10-24T22:30Z"),
        Timestamp.valueOf("2026-10-24 22:00:00"),
        java.sql.Date.valueOf("2026-03-29"),
        new long[] {10, 9},
        new String[] {"10", "9"},
        null);
  }

  private void compare(String sql, Connection postgres, Connection lockstep) throws SQLException {
    List<String> refused = new ArrayList<>();
    List<String> different = new ArrayList<>();
    for (List<Object> row : rowsFor(sql)) {
      Outcome expected = run(postgres, sql, row);
      if (expected == null || isMomentAsText(row, expected)) {
        continue;
      }
      compared++;
      Outcome actual = run(lockstep, sql, row);
      if (actual == null) {
        refused.add(classesOf(row));
      } else if (!actual.label().equals(expected.label())
          || !actual.values().equals(expected.values())) {
        different.add(classesOf(row));
      }
    }
    if (!refused.isEmpty()) {
      exceptions.add("REFUSED " + sql + ": " + String.join(" ", refused));
    }
    if (!different.isEmpty()) {
      exceptions.add("DIFFERENT " + sql + ": " + String.join(" ", different));
    }
  }

  private static List<List<Object>> rowsFor(String sql) {
    List<List<Object>> rows = new ArrayList<>();
    for (Object first : values()) {
      if (sql.indexOf('?') == sql.lastIndexOf('?')) {
        rows.add(Arrays.asList(new Object[] {first}));
      } else {
        values().forEach(second -> rows.add(Arrays.asList(first, second)));
      }
    }
    return rows;
  }

  /** As a text, a value without a type only shows how each driver has spelled it. */
  private static boolean isMomentAsText(List<Object> row, Outcome outcome) {
    return TEXTS.contains(outcome.type())
        && row.stream().anyMatch(java.util.Date.class::isInstance);
  }

  private static String classesOf(List<Object> row) {
    return row.stream()
        .map(value -> value == null ? "null" : value.getClass().getSimpleName())
        .collect(Collectors.joining(","));
  }

  /** Returns null if the statement fails. Changes nothing. */
  private static Outcome run(Connection connection, String sql, List<Object> row)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < row.size(); i++) {
        statement.setObject(i + 1, row.get(i));
      }
      try (ResultSet rows = statement.executeQuery()) {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
          values.add(normalized(String.valueOf(rows.getString(1))));
        }
        return new Outcome(
            rows.getMetaData().getColumnLabel(1), rows.getMetaData().getColumnTypeName(1), values);
      }
    } catch (SQLException e) {
      assertThat(e.getSQLState())
          .as("%s: %s", sql, e)
          .doesNotStartWith("XX")
          .doesNotStartWith("08");
      return null;
    } finally {
      connection.rollback();
    }
  }

  /** Leaves numbers 12 digits and no trailing zeros. The scripts compare their exact forms. */
  private static String normalized(String value) {
    return FRACTION
        .matcher(value)
        .replaceAll(number ->
            new BigDecimal(number.group())
                .round(new MathContext(12))
                .stripTrailingZeros()
                .toPlainString());
  }

  private static List<String> linesOf(String file) throws Exception {
    return Files.readAllLines(Script.FILES.resolve(file)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }
}
