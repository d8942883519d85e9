package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The stored catalog: an internal table with a row for each of the user's objects. Its key is the
 * object's name in SQLite, so a row outlasts a rebuild.
 *
 * <p>Replicas add and delete rows as objects come and go, and give each its OID. The leader adds
 * updates to the log entry of the DDL for what only it knows: renames, and the other columns.
 * Replicas recognise the updates by their beginnings, which are therefore part of the log format.
 */
public final class ObjectTable {
  public static final String TABLE = InternalTables.PREFIX + "object";

  /** The columns that the leader sets. Replicas read only the owner of a view. */
  public static final List<String> PROPERTIES = List.of("kind", "owner", "dialect", "definition");

  public static final String CREATE_TABLE =
      "CREATE TABLE IF NOT EXISTS "
          + TABLE
          + "(stored_name TEXT COLLATE NOCASE, is_trigger INTEGER, oid INTEGER, "
          + String.join(" TEXT, ", PROPERTIES)
          + " TEXT, PRIMARY KEY (stored_name, is_trigger)) WITHOUT ROWID";

  /** Matches the rows of {@code sqlite_schema} that hold the queries of materialized views. */
  public static final String IS_OWNED_VIEW =
      "(type = 'view' AND name IN (SELECT stored_name FROM main.%s WHERE owner NOT NULL))"
          .formatted(TABLE);

  /** Gives the keys of all rows that the table should have. */
  private static final String OBJECTS =
      "SELECT name, type = 'trigger' FROM main.sqlite_schema"
          + " WHERE sql NOT NULL AND name NOT GLOB 'sqlite_*'";

  /** The update that deletes the rows of dropped objects. */
  public static final String PRUNE =
      "DELETE FROM %s WHERE (stored_name, is_trigger) IN (SELECT stored_name, is_trigger FROM %1$s EXCEPT %s)"
          .formatted(TABLE, OBJECTS);

  private static final String ADD = "INSERT OR IGNORE INTO " + TABLE + "(stored_name, is_trigger) ";
  private static final String CHANGE = "UPDATE OR REPLACE " + TABLE + " SET ";

  private ObjectTable() {}

  /** Returns the update that gives an object a row and an OID, unless it has them. */
  public static String add(String storedName, boolean isTrigger) {
    return ADD + "VALUES (%s, %s)".formatted(Words.string(storedName), isTrigger ? 1 : 0);
  }

  /** Returns the update that sets columns of an object's row, as in {@code kind = 'VIEW'}. */
  public static String change(String storedName, boolean isTrigger, String assignments) {
    return CHANGE
        + assignments
        + " WHERE stored_name = %s AND is_trigger = %s"
            .formatted(Words.string(storedName), isTrigger ? 1 : 0);
  }

  public static boolean isUpdate(String sql) {
    return sql.startsWith(ADD) || sql.startsWith(CHANGE) || sql.equals(PRUNE);
  }

  public static boolean exists(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet columns = statement.executeQuery("PRAGMA main.table_info(" + TABLE + ")")) {
      return columns.next();
    }
  }

  /** Creates the table unless it exists, with the OIDs that the objects have had without it. */
  public static void create(InternalTables.Writer writer) throws SQLException {
    if (!exists(writer.connection())) {
      writer.createInternalTable(CREATE_TABLE);
      update(writer.connection(), ADD + OBJECTS);
    }
  }

  /** Adds rows for new objects, and deletes those of dropped ones. */
  public static void reconcile(Connection connection) throws SQLException {
    update(connection, ADD + OBJECTS);
    if (hasSpareRows(connection)) {
      update(connection, PRUNE);
    }
  }

  /** Counting is much cheaper than comparing, and most definitions drop nothing. */
  private static boolean hasSpareRows(Connection connection) throws SQLException {
    String query = "SELECT (SELECT count(*) FROM %s) > (SELECT count(*) FROM (%s))";
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query.formatted(TABLE, OBJECTS))) {
      return row.next() && row.getBoolean(1);
    }
  }

  /** Runs an update, and numbers the rows that it has added. */
  public static void update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.executeUpdate(sql) > 0 && sql.startsWith(ADD)) {
        numberNewRows(connection);
      }
    }
  }

  private record Key(String storedName, boolean isTrigger) {}

  private static void numberNewRows(Connection connection) throws SQLException {
    Set<Integer> taken = new HashSet<>();
    List<Key> added = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT oid, stored_name, is_trigger FROM " + TABLE + " ORDER BY 2, 3")) {
      while (row.next()) {
        int oid = row.getInt(1);
        if (oid == 0) {
          added.add(new Key(row.getString(2), row.getBoolean(3)));
        } else {
          taken.add(oid);
        }
      }
    }
    try (PreparedStatement number =
        connection.prepareStatement(CHANGE + "oid = ? WHERE stored_name = ? AND is_trigger = ?")) {
      for (Key key : added) {
        number.setInt(1, ObjectNumbers.take(key.isTrigger(), key.storedName(), taken));
        number.setString(2, key.storedName());
        number.setBoolean(3, key.isTrigger());
        number.executeUpdate();
      }
    }
  }
}
