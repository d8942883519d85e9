package dev.lockstep.sql.runtime.trigger;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.stored.InternalTables;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;

/**
 * The trigger events that wait for the commit, and the settings of SET CONSTRAINTS. They are rows
 * of an internal table, so that savepoints and failed statements take them back. The table is empty
 * in every committed state. Confined to the writer's thread.
 */
public final class DeferredEvents {
  private static final String TABLE = InternalTables.PREFIX + "deferred";

  /**
   * Events have the positions 1, 2, …. Settings have -1, -2, …, no form, and the value 0 or 1.
   * Without a rowid, the table changes no {@code last_insert_rowid()}, and calls no update hook.
   */
  private static final String CREATE_TABLE =
      "CREATE TABLE "
          + TABLE
          + " (position INTEGER PRIMARY KEY, name TEXT, form TEXT, value) WITHOUT ROWID";

  private static final String EXISTS =
      "SELECT 1 FROM main.sqlite_schema WHERE name = '" + TABLE + "'";
  private static final String ADD =
      "INSERT INTO %1$s SELECT max(ifnull(max(position), 0), 0) + 1, ?, ?, ? FROM %1$s"
          .formatted(TABLE);
  private static final String SET =
      "INSERT INTO %1$s SELECT min(ifnull(min(position), 0), 0) - 1, ?, NULL, ? FROM %1$s"
          .formatted(TABLE);
  private static final String SETTING =
      "SELECT value FROM "
          + TABLE
          + " WHERE position < 0 AND name IN (?, '') ORDER BY position LIMIT 1";
  private static final String NEXT =
      "SELECT position, name, form, value FROM "
          + TABLE
          + " WHERE position > ? ORDER BY position LIMIT 1";

  /** A queued event, whose values are encoded. */
  public static final class Event {
    public final long position;
    public final String trigger;
    public final String form;
    public final byte[] values;

    private Event(ResultSet row) throws SQLException {
      position = row.getLong(1);
      trigger = row.getString(2);
      form = row.getString(3);
      values = row.getBytes(4);
    }
  }

  /** Is told each change of the table, after it has run. */
  public interface Observer {
    void changed(String sql, Object[] values) throws SQLException;
  }

  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private final SqliteWriter writer;
  private Observer observer;

  DeferredEvents(SqliteWriter writer) {
    this.writer = writer;
  }

  /** Creates the table if it is missing. Only the first trigger that can be deferred does that. */
  void createTable() throws SQLException {
    if (!hasTable()) {
      writer.createInternalTable(CREATE_TABLE);
    }
  }

  /** Sets the observer, or removes it with null. */
  public void reportTo(Observer next) {
    observer = next;
  }

  /** Whether a reported change adds a row. */
  public static boolean addsRow(String sql) {
    return sql.equals(ADD) || sql.equals(SET);
  }

  public boolean hasTable() throws SQLException {
    return first(EXISTS, row -> true) != null;
  }

  /** Defers a trigger, or not. The empty name stands for all. */
  public void set(String trigger, boolean isDeferred) throws SQLException {
    change(SET, trigger, isDeferred ? 1L : 0L);
  }

  public boolean isDeferred(String trigger, boolean byDefault) throws SQLException {
    return Objects.requireNonNullElse(first(SETTING, row -> row.getBoolean(1), trigger), byDefault);
  }

  public void add(String trigger, String form, byte[] values) throws SQLException {
    change(ADD, trigger, form, values);
  }

  /** Returns the first event after a position, which may be 0; or null. */
  public Event after(long position) throws SQLException {
    return first(NEXT, Event::new, position);
  }

  public void remove(Event event) throws SQLException {
    change("DELETE FROM " + TABLE + " WHERE position = ?", event.position);
  }

  public void forgetSettings() throws SQLException {
    change("DELETE FROM " + TABLE + " WHERE position < 0");
  }

  /** Whether there is neither an event nor a setting. */
  public boolean isEmpty() throws SQLException {
    return !hasTable() || after(Long.MIN_VALUE) == null;
  }

  private void change(String sql, Object... values) throws SQLException {
    writer.checkTransaction();
    PreparedStatement statement = writer.prepare(sql);
    try {
      Stepping.start(statement, values);
    } finally {
      Stepping.reset(statement);
    }
    if (observer != null) {
      observer.changed(sql, values);
    }
  }

  private <T> T first(String sql, RowReader<T> reader, Object... values) throws SQLException {
    PreparedStatement query = writer.prepare(sql);
    for (int i = 0; i < values.length; i++) {
      query.setObject(i + 1, values[i]);
    }
    try (ResultSet row = query.executeQuery()) {
      return row.next() ? reader.read(row) : null;
    }
  }
}
