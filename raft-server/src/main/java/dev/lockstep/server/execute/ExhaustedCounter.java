package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells an exhausted AUTOINCREMENT counter from a full disk, which SQLite reports alike. The
 * failure undoes what the statements did to the counter, and even an ignored row advances it. So a
 * key near the maximum counts as evidence, whether it is stored or given.
 */
final class ExhaustedCounter {
  /** Seven billion keys from the maximum, which no command uses up. */
  private static final long NEAR_MAXIMUM = 9_223_372_030_000_000_000L;

  /** Finds a literal from about {@link #NEAR_MAXIMUM} on. */
  private static final Pattern LITERAL =
      Pattern.compile("(?i)922337203\\d{10}|0x7f{7}\\p{XDigit}{8}");

  private static final String COUNTED_TABLES =
      "SELECT name FROM sqlite_sequence JOIN pragma_table_list USING (name) WHERE schema = 'main'"
          + " AND type = 'table' AND NOT wr";

  private ExhaustedCounter() {}

  /** Whether the statements may have exhausted a counter. Call after SQLITE_FULL. */
  static boolean isPossible(Connection connection, List<StatementCommand> statements)
      throws SQLException {
    boolean givesKey =
        statements.stream()
            .filter(ExhaustedCounter::inserts)
            .anyMatch(ExhaustedCounter::givesKeyNearMaximum);
    if (!hasRow(connection, "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'")) {
      // The failure may have undone the creation of the first counter.
      return givesKey && statements.stream().anyMatch(ExhaustedCounter::createsCounter);
    }
    return givesKey
        || hasRow(
            connection,
            "SELECT 1 FROM sqlite_sequence WHERE CAST(seq AS INTEGER) >= " + NEAR_MAXIMUM)
        || storesKeyNearMaximum(connection);
  }

  private static boolean createsCounter(StatementCommand statement) {
    return statement.kind() == StatementCommand.Kind.DEFINITION
        && SqlNames.upper(statement.call().sql()).contains("AUTOINCREMENT");
  }

  /** An UPDATE can store a key above its table's counter. */
  private static boolean storesKeyNearMaximum(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet tables = statement.executeQuery(COUNTED_TABLES)) {
      while (tables.next()) {
        String table = SqlNames.quoted(tables.getString(1));
        if (hasRow(
            connection, "SELECT 1 FROM main." + table + " WHERE _rowid_ >= " + NEAR_MAXIMUM)) {
          return true;
        }
      }
      return false;
    }
  }

  private static boolean inserts(StatementCommand statement) {
    return statement.kind() == StatementCommand.Kind.CHANGE
        && StatementRunner.mayInsert(statement.call().sql());
  }

  private static boolean givesKeyNearMaximum(StatementCommand statement) {
    return LITERAL.matcher(statement.call().sql().replace("_", "")).find()
        || statement.call().parameterRows().stream()
            .flatMap(Arrays::stream)
            .anyMatch(value -> LITERAL.matcher(String.valueOf(value)).find());
  }

  private static boolean hasRow(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next();
    }
  }
}
