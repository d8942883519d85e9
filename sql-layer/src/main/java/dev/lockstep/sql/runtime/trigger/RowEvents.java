package dev.lockstep.sql.runtime.trigger;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.RowEventFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Reports changed rows to the program that fires their AFTER triggers. A change that no program
 * expects fails its statement, so no write can skip a trigger.
 *
 * <p>The reports come from TEMP triggers on the write connection. They follow from the schema
 * alone: they are removed before DDL and installed after it, in its SQLite transaction, so a
 * rollback restores them. Confined to the writer's thread.
 */
public final class RowEvents {
  /** Follows the events in the view of a statement trigger. */
  public static final String OF_STATEMENT = " STATEMENT";

  /** Follows the events in the view of a trigger that can be deferred. */
  public static final String DEFERRABLE = " DEFERRABLE";

  private static final String CASCADING = InternalTables.PREFIX + "row_cascading";
  private static final String VALUES = InternalTables.PREFIX + "row_values";
  private static final String CHANGED = InternalTables.PREFIX + "row_changed";
  private static final String DELETING = InternalTables.PREFIX + "row_deleting";
  private static final String TRIGGER_PREFIX = "event_" + InternalTables.PREFIX;

  /** SQLite limits the arguments of a function to fewer than the columns of a table. */
  private static final int VALUES_PER_CALL = 100;

  /** Receives the changes of one statement. Names of tables are in lower case. */
  public interface Listener {
    /** Announces a deletion in a table that refers to itself, before its cascade. */
    void deleting(String table);

    /** Tells that a foreign key has acted on a table with statement triggers, perhaps on no row. */
    void cascading(String table, String operation);

    /**
     * Takes a change after its cascade.
     *
     * @param values the columns of OLD and then of NEW; NULL where the operation has no such row
     * @return false if the change is not expected
     */
    boolean changed(String table, String operation, List<Object> values);
  }

  private final SqliteWriter writer;
  private final List<Object> values = new ArrayList<>();
  private final DeferredEvents deferred;
  private Listener listener;

  /** Prepares a newly opened connection. */
  public RowEvents(SqliteWriter writer) throws SQLException {
    this.writer = writer;
    this.deferred = new DeferredEvents(writer);
    Connection connection = writer.connection();
    RowEventFunction.register(connection, VALUES, more -> Collections.addAll(values, more));
    RowEventFunction.register(connection, DELETING, call -> deleting((String) call[0]));
    RowEventFunction.register(
        connection, CASCADING, call -> cascading((String) call[0], (String) call[1]));
    RowEventFunction.register(
        connection, CHANGED, call -> changed((String) call[0], (String) call[1]));
  }

  /** Sets the listener, or removes it with null. */
  public void reportTo(Listener next) {
    listener = next;
    values.clear();
  }

  public DeferredEvents deferred() {
    return deferred;
  }

  private void cascading(String table, String operation) {
    if (listener != null) {
      listener.cascading(table, operation);
    }
  }

  private void deleting(String table) {
    if (listener != null) {
      listener.deleting(table);
    }
  }

  private void changed(String table, String operation) throws InvalidValueException {
    boolean isExpected = listener != null && listener.changed(table, operation, values);
    values.clear();
    if (!isExpected) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          "this statement cannot fire the AFTER %s triggers of %s; change that table directly"
              .formatted(operation, table));
    }
  }

  /** Drops the TEMP triggers. DDL then fires nothing, and may drop the columns that they name. */
  public void remove() throws SQLException {
    for (String name :
        texts("SELECT name FROM temp.sqlite_schema WHERE name GLOB ?", TRIGGER_PREFIX + "*")) {
      execute("DROP TRIGGER temp." + SqlNames.quoted(name));
    }
  }

  /** Creates the TEMP triggers that the views of the stored triggers ask for. */
  public void install() throws SQLException {
    for (String view :
        texts(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'view'"
                + " AND name GLOB 'lockstep_trigger_*' AND sql GLOB ? ORDER BY name",
            "*' AS after_events, '*' AS after_table")) {
      Words words = Words.of(view);
      if (words.size() < 7 || !words.are(words.size() - 6, "AS", "AFTER_EVENTS")) {
        // The pattern has matched a comment.
        continue;
      }
      String table = SqlNames.lower(words.unquoted(words.size() - 3));
      List<String> columns =
          texts(
              "SELECT c.name FROM temp.pragma_table_list(?1) t, temp.pragma_table_xinfo(?1, 'main')"
                  + " c WHERE t.schema = 'main' AND t.type = 'table' ORDER BY c.cid",
              table);
      String events = words.unquoted(words.size() - 7);
      for (String operation : List.of("INSERT", "UPDATE", "DELETE")) {
        if (!columns.isEmpty() && events.contains(operation)) {
          install(table, operation, columns);
        }
      }
      if (events.contains(OF_STATEMENT)) {
        watchCascadesInto(table);
      } else if (events.contains(DEFERRABLE)) {
        deferred.createTable();
      }
    }
  }

  /** Puts a trigger on the parent for each action of the table's foreign keys. */
  private void watchCascadesInto(String table) throws SQLException {
    for (KeyAction action : KeyAction.on(table, writer.connection())) {
      execute(
          "CREATE TEMP TRIGGER IF NOT EXISTS %s AFTER %s ON main.%s WHEN %s BEGIN %sEND"
              .formatted(
                  SqlNames.quoted(
                      TRIGGER_PREFIX + "ON " + action.event() + " " + action.key() + " " + table),
                  action.event(),
                  SqlNames.quoted(action.parent()),
                  action.condition(),
                  call(CASCADING, List.of(Words.string(table), Words.string(action.operation())))));
    }
  }

  private void install(String table, String operation, List<String> columns) throws SQLException {
    List<String> fields = new ArrayList<>();
    for (String row : List.of("old", "new")) {
      boolean isAbsent = operation.equals(row.equals("old") ? "INSERT" : "DELETE");
      columns.forEach(name -> fields.add(isAbsent ? "NULL" : row + "." + SqlNames.quoted(name)));
    }
    StringBuilder body = new StringBuilder();
    for (int i = 0; i < fields.size(); i += VALUES_PER_CALL) {
      body.append(call(VALUES, fields.subList(i, Math.min(fields.size(), i + VALUES_PER_CALL))));
    }
    body.append(call(CHANGED, List.of(Words.string(table), Words.string(operation))));
    create("AFTER " + operation, table, body.toString());
    String selfReferences =
        "SELECT id FROM temp.pragma_foreign_key_list(?1, 'main') WHERE lower(`table`) = ?1";
    if (operation.equals("DELETE") && !texts(selfReferences, table).isEmpty()) {
      create("BEFORE DELETE", table, call(DELETING, List.of(Words.string(table))));
    }
  }

  private static String call(String function, List<String> arguments) {
    return "SELECT " + function + "(" + String.join(", ", arguments) + "); ";
  }

  private void create(String event, String table, String body) throws SQLException {
    String name = SqlNames.quoted(TRIGGER_PREFIX + event + " " + table);
    execute(
        "CREATE TEMP TRIGGER IF NOT EXISTS %s %s ON main.%s BEGIN %sEND"
            .formatted(name, event, SqlNames.quoted(table), body));
  }

  private void execute(String definition) throws SQLException {
    writer.expectDefinition();
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute(definition);
    }
  }

  private List<String> texts(String query, String argument) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (PreparedStatement statement = writer.connection().prepareStatement(query)) {
      statement.setString(1, argument);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          texts.add(row.getString(1));
        }
      }
    }
    return texts;
  }
}
