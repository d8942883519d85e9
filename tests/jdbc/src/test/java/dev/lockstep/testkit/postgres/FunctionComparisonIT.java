package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the examples of the function table in nine places, on PostgreSQL and in the standard mode.
 */
@Tag("slow")
@Tag("release")
final class FunctionComparisonIT {
  /** The examples' columns, and a column of each type for an example's value. */
  private static final String COLUMNS =
      FunctionTable.EXAMPLE_COLUMNS
          + ", as_text TEXT, as_numeric NUMERIC, as_float8 FLOAT8, as_bool BOOL, as_date DATE,"
          + " as_timestamp TIMESTAMP";

  private static final String ROWS =
      """
      INSERT INTO item (id, name, qty, price, x, paid, due, seen, doc) VALUES
        (1, 'pear', 3, 12.55, 2.5, true, '2024-01-31', '2025-03-09 10:20:30.5', '["x", 2]'),
        (2, '', 0, 0, 0, false, '2000-02-29', '2000-01-01 00:00:00', '[]'),
        (3, 'Äpfel 🍎 ßa', -2, -7.45, -1.5, true, '1969-12-31', '1969-12-31 23:59:59.25', '["x"]'),
        (4, '  a b ', 7, 0.5, 0.125, false, '2021-01-03', '2020-12-31 12:00:00', '["x", null]'),
        (5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
        (6, NULL, 1, 20, NULL, true, NULL, '2024-02-29 01:02:03', '["x"]'),
        (7, 'pp', NULL, NULL, 8, NULL, '2024-12-30', NULL, '["x"]')
      """;

  /** Stores the example's values, so that a condition can depend on them. */
  private static final String STORE = "UPDATE item SET as_$type = $call; ";

  private static final String IS_STORED = "($call) IS NOT DISTINCT FROM as_$type";
  private static final String COPY = "; INSERT INTO u SELECT * FROM item RETURNING id";

  /** The only query whose rows must come in the same order. An index on the call can supply it. */
  private static final String ORDERED = "SELECT id, $call FROM item ORDER BY 2, id";

  private enum Place {
    QUERY("SELECT id, $call FROM item"),
    QUERY_WITH_JSON("SELECT id, $call FROM item WHERE doc ->> 0 = 'x'"),
    VIEW("CREATE VIEW v AS SELECT id, $call AS c FROM item; SELECT * FROM v"),
    UPDATE(STORE + "UPDATE item SET qty = 1 WHERE " + IS_STORED + " RETURNING id, as_$type"),
    RETURNING("UPDATE item SET id = id RETURNING id, $call"),
    WITH_UPDATE(
        STORE
            + "WITH c AS (SELECT 3 AS k) UPDATE item SET qty = 1 WHERE id IN (SELECT k FROM c) AND "
            + IS_STORED
            + " RETURNING id"),
    CHECK(STORE + "CREATE TABLE u (" + COLUMNS + ", CHECK (" + IS_STORED + "))" + COPY),
    GENERATED(
        "CREATE TABLE u ("
            + COLUMNS
            + ", g $type GENERATED ALWAYS AS ($call) STORED)"
            + COPY
            + ", g"),
    INDEX("CREATE INDEX i ON item (($call)); " + ORDERED);

    final String script;

    Place(String script) {
      this.script = script;
    }

    boolean takes(SqlFunction function) {
      return switch (this) {
        case QUERY, QUERY_WITH_JSON, VIEW -> true;
        case UPDATE, RETURNING, WITH_UPDATE, CHECK -> function.kind() == SqlFunction.Kind.SCALAR;
        case GENERATED, INDEX ->
            CHECK.takes(function) && function.volatility() == Volatility.IMMUTABLE;
      };
    }
  }

  private final List<String> differences = new ArrayList<>();

  /** What Lockstep refuses, and the functions that share only their name with PostgreSQL's. */
  private final List<String> exceptions = new ArrayList<>();

  @Test
  void everyFunctionOfBothSystemsAgreesInEveryPlace(@TempDir Path directory, @TempDir Path data)
      throws Exception {
    try (PostgresServer server = PostgresServer.start(data);
        LocalCluster node = LocalCluster.start(directory, 1);
        Connection postgres = server.connect();
        Connection lockstep = DriverManager.getConnection(node.jdbcUrl())) {
      run(postgres, "SET TIME ZONE 'UTC'");
      for (Connection connection : List.of(postgres, lockstep)) {
        run(connection, "CREATE TABLE item (" + COLUMNS + "); " + ROWS);
        connection.setAutoCommit(false);
      }
      for (FunctionTable.Section section : FunctionTable.SECTIONS) {
        for (SqlFunction function : section.functions()) {
          compare(function, postgres, lockstep);
        }
      }
    }

    assertThat(differences).isEmpty();
    assertThat(exceptions)
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(Path.of("src/test/resources/postgres/function-exceptions.txt"))
                .stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList());
  }

  private void compare(SqlFunction function, Connection postgres, Connection lockstep)
      throws SQLException {
    for (String call : function.examples()) {
      String type = resultType(postgres, call);
      if (type == null || type.equals("json")) {
        if (type != null || hasFunction(postgres, function.name())) {
          exceptions.add("NOT_COMPARED " + call);
        }
        continue;
      }
      boolean hasColumn = COLUMNS.contains("as_" + type + " ");
      String value = hasColumn ? call : asText(call, type);
      for (Place place : Place.values()) {
        if (place.takes(function)) {
          // An aggregate has one row, and so no id.
          boolean hasId = function.kind() != SqlFunction.Kind.AGGREGATE || call.contains(" OVER ");
          String script =
              (hasId ? place.script : place.script.replace("id, ", ""))
                  .replace("$type", hasColumn ? type : "text")
                  .replace("$call", value);
          Object expected = outcome(postgres, script, place);
          if (expected instanceof SQLException e && e.getSQLState().equals("42P17")) {
            // PostgreSQL does not store the results of functions such as concat().
            expected = outcome(postgres, ORDERED.replace("$call", value), place);
          }
          judge(place, call, expected, outcome(lockstep, script, place));
        }
      }
    }
  }

  /**
   * Values such as arrays are compared by their texts. An instant is shown in a zone other than
   * UTC, which tells it from a timestamp.
   */
  private static String asText(String call, String type) {
    return type.equals("timestamptz")
        ? "((" + call + ") AT TIME ZONE 'Asia/Tokyo')::text"
        : "(" + call + ")::text";
  }

  private static boolean hasFunction(Connection postgres, String name) throws SQLException {
    return !run(postgres, "SELECT 1 FROM pg_proc WHERE proname = '" + name + "'").isEmpty();
  }

  private void judge(Place place, String call, Object expected, Object actual) {
    if (actual instanceof SQLException refusal && expected instanceof List) {
      exceptions.add(place + " " + refusal.getSQLState() + " " + call);
    } else if (!agree(expected, actual)) {
      differences.add(
          "%s %s%n  PostgreSQL: %s%n  Lockstep:   %s%n".formatted(place, call, expected, actual));
    }
  }

  /** A floating-point number may have noise after the 15th digit in either system. */
  private static boolean agree(Object expected, Object actual) {
    return DifferentialRun.isEqual(expected, actual) || DifferentialRun.isEqual(actual, expected);
  }

  /** Returns a column type for an example's value, or null if PostgreSQL does not know the call. */
  private static String resultType(Connection postgres, String call) throws SQLException {
    try (Statement statement = postgres.createStatement();
        ResultSet rows = statement.executeQuery("SELECT " + call + " FROM item LIMIT 0")) {
      return rows.getMetaData()
          .getColumnTypeName(1)
          .replaceFirst("int\\d", "numeric")
          .replaceFirst("varchar", "text");
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as(call).startsWith("42");
      return null;
    } finally {
      postgres.rollback();
    }
  }

  /** Returns the last rows of a script, or its exception. Changes nothing. */
  private static Object outcome(Connection connection, String script, Place place)
      throws SQLException {
    try {
      List<List<Object>> rows = run(connection, script);
      return place == Place.INDEX ? rows : DifferentialRun.sorted(rows);
    } catch (SQLException e) {
      return e;
    } finally {
      connection.rollback();
    }
  }

  private static List<List<Object>> run(Connection connection, String script) throws SQLException {
    List<List<Object>> rows = List.of();
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.split("; ", -1)) {
        rows = statement.execute(sql) ? DifferentialRun.rows(statement.getResultSet()) : List.of();
      }
    }
    return rows;
  }
}
