package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Creates the TEMP triggers that record a table's changes in its change feeds: one each for INSERT,
 * UPDATE and DELETE. SQLite fires TEMP triggers before the user's triggers. A single trigger writes
 * to all feeds of the table, because SQLite would fire separate TEMP triggers in no fixed order.
 */
final class CaptureTriggers {
  /**
   * The name prefix of all change capture triggers. It cannot clash with a user's trigger, because
   * users' DDL may not contain Lockstep's internal prefix.
   */
  static final String PREFIX = "capture_" + InternalTables.PREFIX;

  static final String DELETE_PREFIX = PREFIX + "delete_";

  private final Connection connection;
  private final CapturedTable table;
  private final List<CapturedTable.Field> columns;

  private CaptureTriggers(Connection connection, CapturedTable table) throws SQLException {
    this.connection = connection;
    this.table = table;
    this.columns = table.columns(connection);
  }

  static void install(Connection connection, CapturedTable table) throws SQLException {
    new CaptureTriggers(connection, table).createAll();
  }

  /** Drops a table's change capture triggers, if they exist. */
  static void remove(Connection connection, String table) throws SQLException {
    for (String operation : List.of("insert", "update", "delete")) {
      Feeds.execute(connection, "DROP TRIGGER IF EXISTS temp." + name(operation, table));
    }
  }

  /**
   * Returns an SQL expression that fails the statement with the given error. Even OR IGNORE does
   * not suppress the error.
   */
  static String error(SqlState state, String message) {
    String encoded = new InvalidValueException(state.code(), message).encoded();
    return FeedFunctions.REFUSE + "(" + Words.string(encoded) + ")";
  }

  private static String name(String operation, String table) {
    return SqlNames.quoted(PREFIX + operation + "_" + table);
  }

  private void createAll() throws SQLException {
    String oldRow = RowJson.expression("old", columns);
    String newRow = RowJson.expression("new", columns);
    create("insert", "", "NULL", newRow);
    create("update", table.cascadesUpdates() ? guard(updateIsStale()) : "", oldRow, newRow);
    create("delete", table.cascadesDeletes() ? guard(oldKeyIsTaken("1")) : "", oldRow, "NULL");
  }

  private void create(String operation, String guard, String oldRow, String newRow)
      throws SQLException {
    StringBuilder body = new StringBuilder(guard);
    for (Feed feed : table.feeds()) {
      FeedStorage storage = new FeedStorage(connection, feed);
      body.append(storage.insertion(table.name(), operation, oldRow, newRow)).append("; ");
      body.append(storage.sizeCheck(table.name())).append("; ");
    }
    Feeds.execute(
        connection,
        "CREATE TEMP TRIGGER %s AFTER %s ON main.%s BEGIN %sEND"
            .formatted(
                name(operation, table.name()), operation, SqlNames.quoted(table.name()), body));
  }

  /**
   * Returns a trigger statement that raises an error if the row was changed again before the
   * trigger could record the first change. This can happen because foreign key actions, such as ON
   * UPDATE CASCADE, run before the triggers of the row that caused them. The feed would then list
   * the two changes in the wrong order.
   *
   * @param isStale an SQL condition that detects the second change
   */
  private String guard(String isStale) {
    String message =
        "a foreign key action changes the row of "
            + table.name()
            + " that has caused it, which a feed cannot show in order; use separate statements";
    return "SELECT " + error(SqlState.NOT_SUPPORTED, message) + " WHERE " + isStale + "; ";
  }

  private String updateIsStale() throws SQLException {
    String isUpdatedRow = matches(table.locator(connection, columns), "IS", "new");
    List<String> values =
        columns.stream().map(column -> SqlNames.quoted(column.name()) + " COLLATE BINARY").toList();
    return "NOT "
        + exists(isUpdatedRow + " AND CASE WHEN " + matches(values, "IS", "new") + " THEN 1 END")
        + " OR "
        + oldKeyIsTaken("NOT " + isUpdatedRow);
  }

  private String oldKeyIsTaken(String condition) {
    List<String> key = CapturedTable.primaryKey(columns);
    return key.isEmpty() ? "0" : exists(matches(key, "=", "old") + " AND " + condition);
  }

  private String exists(String condition) {
    return "EXISTS (SELECT 1 FROM main.%s AS present WHERE %s)"
        .formatted(SqlNames.quoted(table.name()), condition);
  }

  private static String matches(List<String> names, String operator, String row) {
    return names.isEmpty() ? "1" : tuple("present", names) + operator + tuple(row, names);
  }

  private static String tuple(String row, List<String> names) {
    return names.stream().map(name -> row + "." + name).collect(Collectors.joining(", ", "(", ")"));
  }
}
