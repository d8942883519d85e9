package dev.lockstep.server.state.snapshot;

import dev.lockstep.protocol.History;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.StoredHistory;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.RestoredRights;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * Makes a backup the next state of a running database. Tables, settings and users come from the
 * backup. What describes the cluster and its log stays, and so do the administrators, who would
 * otherwise lock themselves out.
 */
public final class RestoredState {
  /** A query that finds a row unless the database is empty. */
  public static final String ANY_OBJECT =
      "SELECT 1 FROM sqlite_schema WHERE substr(name, 1, 7) <> 'sqlite_' LIMIT 1";

  private static final List<String> OF_THE_RUNNING_DATABASE =
      List.of(
          "sqlite_lockstep_state",
          "sqlite_lockstep_session",
          "sqlite_lockstep_lock",
          "sqlite_lockstep_member",
          "sqlite_lockstep_voided",
          RandomKey.TABLE,
          StoredHistory.TABLE,
          DatabaseCatalog.TABLE);

  private RestoredState() {}

  /** Whether a database has no table, view or other object of its users. */
  public static boolean isEmpty(Connection connection) throws SQLException {
    return number(connection, "SELECT EXISTS (" + ANY_OBJECT + ")") == 0;
  }

  /** Completes a {@linkplain UploadedState prepared} file with what the running database keeps. */
  public static void merge(
      Path file, Connection running, Users users, AppliedState applied, StateOptions options)
      throws SQLException {
    Optional<Provenance> provenance = Provenance.takeFrom(file);
    try (SqliteWriter restored = SqliteWriter.open(file)) {
      execute(restored, "BEGIN IMMEDIATE");
      for (String table : OF_THE_RUNNING_DATABASE) {
        clear(restored, table);
        String definition = definitionOf(running, table);
        if (definition != null) {
          if (definitionOf(restored.connection(), table) == null) {
            restored.createInternalTable(definition);
          }
          copyRows(running, restored, table, "", List.of());
        }
      }
      keepUsers(running, users, restored);
      keepSettingOfCluster(running, restored);
      // A feed that was created or restarted during the upload is ahead of the file's.
      FeedStorage.restartAll(restored.connection(), applied.clockMillis());
      execute(restored, "COMMIT");
    }
    try (StateConnection restored = StateConnection.open(file, options)) {
      Optional<History> history = StoredHistory.of(running);
      if (history.isPresent() && provenance.isPresent()) {
        restored.recordHistory(provenance.get().addTo(history.get()));
      }
      restored.writeApplied(applied);
    }
  }

  private static void keepSettingOfCluster(Connection running, SqliteWriter restored)
      throws SQLException {
    String row = " WHERE name = '" + DatabaseSettings.REPLACE_COPIES_AFTER + "'";
    if (definitionOf(restored.connection(), DatabaseSettings.TABLE) != null) {
      execute(restored, "DELETE FROM " + DatabaseSettings.TABLE + row);
    }
    if (definitionOf(running, DatabaseSettings.TABLE) != null) {
      DatabaseSettings.createTable(restored);
      copyRows(running, restored, DatabaseSettings.TABLE, row, List.of());
    }
  }

  /** Keeps the running database's administrators, and the users whom the backup does not know. */
  private static void keepUsers(Connection running, Users users, SqliteWriter restored)
      throws SQLException {
    boolean hasOwners = StateConnection.readFormat(running) >= FirstFormat.OWNERS;
    String rows = hasOwners ? " AND kind <> '" + AccessRow.ON_OBJECT + "'" : "";
    Set<String> unknown = new HashSet<>();
    for (String name :
        AccessRow.readAll(running).stream().map(AccessRow::grantee).distinct().toList()) {
      boolean administers = users.rightsOf(name) != null && users.rightsOf(name).isSuperuser();
      if (!hasGrantee(restored, name)) {
        unknown.add(name);
      }
      // The rows without a grantee describe the database itself.
      if (administers || name.isEmpty() || unknown.contains(name)) {
        try (PreparedStatement delete =
            restored.connection().prepareStatement(AccessTable.DROP + "?" + rows)) {
          delete.setString(1, name);
          delete.execute();
        }
        copyRows(running, restored, AccessTable.TABLE, " WHERE grantee = ?" + rows, List.of(name));
      }
    }
    if (hasOwners) {
      RestoredRights.merge(running, restored.connection(), unknown);
    }
  }

  private static boolean hasGrantee(SqliteWriter writer, String name) throws SQLException {
    return text(
            writer.connection(),
            "SELECT grantee FROM " + AccessTable.TABLE + " WHERE grantee = ?",
            name)
        != null;
  }

  /** Overwrites all pages of the running database with those of the file, in one transaction. */
  public static void install(Path file, Path running) throws SQLException {
    try (SQLiteConnection target = Connections.checkpointer(running)) {
      DB database = target.getDatabase();
      int code = database.restore("main", file.toString(), null);
      if (code != DB.SQLITE_OK) {
        database.throwex(code);
      }
    }
  }

  private static void clear(SqliteWriter writer, String table) throws SQLException {
    if (definitionOf(writer.connection(), table) != null) {
      execute(writer, "DELETE FROM " + table);
    }
  }

  private static void copyRows(
      Connection from, SqliteWriter to, String table, String where, List<String> parameters)
      throws SQLException {
    try (PreparedStatement query = from.prepareStatement("SELECT * FROM " + table + where)) {
      for (int i = 0; i < parameters.size(); i++) {
        query.setString(i + 1, parameters.get(i));
      }
      try (ResultSet row = query.executeQuery();
          PreparedStatement insert = to.connection().prepareStatement(insertion(table, row))) {
        while (row.next()) {
          for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            insert.setObject(column, row.getObject(column));
          }
          insert.execute();
        }
      }
    }
  }

  private static String insertion(String table, ResultSet rows) throws SQLException {
    List<String> columns = new ArrayList<>();
    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
      columns.add('"' + rows.getMetaData().getColumnName(column) + '"');
    }
    return "INSERT INTO %s(%s) VALUES (%s)"
        .formatted(
            table,
            String.join(", ", columns),
            String.join(", ", Collections.nCopies(columns.size(), "?")));
  }

  /** Returns the CREATE TABLE statement, or null if there is no such table. */
  private static String definitionOf(Connection connection, String table) throws SQLException {
    return text(connection, "SELECT sql FROM sqlite_schema WHERE name = ?", table);
  }

  private static String text(Connection connection, String sql, String parameter)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, parameter);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? row.getString(1) : null;
      }
    }
  }

  static long number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }

  static void execute(SqliteWriter writer, String sql) throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute(sql);
    }
  }
}
