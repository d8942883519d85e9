package dev.lockstep.server.state.snapshot;

import dev.lockstep.protocol.History;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.StoredHistory;
import dev.lockstep.server.state.StoredUpload;
import dev.lockstep.sql.file.ForeignFile;
import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.ExportedFeeds;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.index.IndexBuilds;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/**
 * Converts a database file into the initial state of a new cluster. The members, client sessions,
 * named locks and additional databases of any previous cluster are dropped. The state gets the
 * newest format that the options allow.
 */
public final class InitialState {
  /**
   * The Raft term stored in the initial state. A new cluster starts at term 1, regardless of the
   * previous cluster's term.
   */
  private static final long FIRST_TERM = 1;

  private static final List<String> NOT_INHERITED =
      List.of(
          "sqlite_lockstep_session",
          "sqlite_lockstep_lock",
          "sqlite_lockstep_member",
          StoredHistory.TABLE,
          StoredUpload.TABLE,
          DatabaseCatalog.TABLE);

  private InitialState() {}

  /**
   * Converts a database file in place into a new cluster's first snapshot. The file must not be in
   * use.
   *
   * @param directory a directory that contains only the file named by {@link StateCopy#fileIn}
   * @throws NewerFormatException if the file's format is too new for this version
   */
  public static StateCopy found(Path directory, StateOptions options)
      throws IOException, SQLException {
    return found(directory, options, false);
  }

  /** Like {@link #found(Path, StateOptions)}, also for an additional database of a cluster. */
  public static StateCopy found(Path directory, StateOptions options, boolean additional)
      throws IOException, SQLException {
    Path file = StateCopy.fileIn(directory);
    if (isState(file)) {
      rename(file, options);
      ForeignFile.computeAsNodesDo(file);
    } else {
      ForeignFile.computeAsNodesDo(file);
      try (SqliteWriter writer = SqliteWriter.open(file)) {
        ExportedFeeds.restore(writer.connection(), System.currentTimeMillis());
      }
      try {
        PlainFileMode.restore(file);
      } catch (StatementException e) {
        throw new StateException(e.error().message());
      }
      StateConnection.create(file, options.clusterId(), options.database());
      try (StateConnection connection = StateConnection.open(file, options)) {
        String table = connection.referringToShadowTable();
        if (table != null) {
          throw new StateException(
              "table "
                  + table
                  + " refers to one behind a virtual table; that makes the virtual table fail");
        }
        // A snapshot must refer to a log entry, and log indexes start at 1.
        connection.writeApplied(new AppliedState(1, FIRST_TERM, 0, Digest.ZERO));
      }
    }
    raiseFormat(file, options);
    markAdditional(file, additional);
    return StateCopy.complete(directory, options, new FileOperations());
  }

  /** No other member has the state yet, so none is asked. */
  private static void raiseFormat(Path file, StateOptions options) throws SQLException {
    try (StateConnection connection = StateConnection.open(file, options)) {
      connection.begin();
      connection.raiseFormat(options.formatMax(), RandomKey.draw());
      connection.commit();
      // A plain file has no postings.
      connection.invertedIndexes().reconcile();
    }
  }

  /** The mark is part of the state, because the result of a change of users depends on it. */
  private static void markAdditional(Path file, boolean additional) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file);
        Statement statement = writer.connection().createStatement()) {
      if (hasTable(statement, AccessTable.TABLE)) {
        statement.execute(AccessTable.DELETE_FROM + " WHERE kind = '" + Users.CLUSTER + "'");
      }
      if (additional) {
        statement.execute(
            AccessTable.INSERT_INTO + " VALUES ('', '" + Users.CLUSTER + "', '', 0, NULL)");
      }
    }
  }

  private static void rename(Path file, StateOptions options) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file);
        Statement statement = writer.connection().createStatement()) {
      checkFormat(statement, options);
      statement.execute("BEGIN IMMEDIATE");
      for (String table : NOT_INHERITED) {
        if (hasTable(statement, table)) {
          statement.execute("DELETE FROM " + table);
        }
      }
      try (PreparedStatement row =
          writer
              .connection()
              .prepareStatement(
                  "UPDATE sqlite_lockstep_state SET cluster = ?, name = ?,"
                      + " cluster_id = '', members_index = 0,"
                      + " applied_index = max(applied_index, 1), applied_term = ?")) {
        row.setString(1, options.clusterId());
        row.setString(2, options.database());
        row.setLong(3, FIRST_TERM);
        row.execute();
      }
      if (hasTable(statement, IndexBuilds.TABLE)) {
        statement.execute(IndexBuilds.RETIRE_ALL);
      }
      // Restart the change feeds, because their consumers may have seen changes that the restored
      // database does not contain.
      FeedStorage.restartAll(writer.connection(), System.currentTimeMillis());
      statement.execute("COMMIT");
    }
  }

  private static void checkFormat(Statement statement, StateOptions options) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT format FROM sqlite_lockstep_state")) {
      if (row.next()) {
        NewerFormatException.check("the state in it", row.getInt(1), options.formatMax());
      }
    }
  }

  /** Returns the history of a state file or backup; see {@link StoredHistory#of}. */
  public static Optional<History> historyOf(Path file) throws SQLException {
    try (java.sql.Connection connection =
        java.sql.DriverManager.getConnection("jdbc:sqlite:" + file)) {
      return StoredHistory.of(connection);
    }
  }

  /** Returns whether the SQLite file contains Lockstep's internal tables. */
  public static boolean isState(Path file) throws SQLException {
    try (java.sql.Connection connection =
            java.sql.DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      return hasTable(statement, "sqlite_lockstep_state");
    }
  }

  private static boolean hasTable(Statement statement, String name) throws SQLException {
    try (ResultSet table =
        statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = '" + name + "'")) {
      return table.next();
    }
  }
}
