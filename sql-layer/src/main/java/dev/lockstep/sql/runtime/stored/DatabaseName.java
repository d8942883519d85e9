package dev.lockstep.sql.runtime.stored;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** The name that a node's file records. Plain files and local replicas have none. */
public final class DatabaseName {
  private static final String TABLE = InternalTables.PREFIX + "state";

  private DatabaseName() {}

  public static Optional<String> read(Connection connection) throws SQLException {
    if (!isRecorded(connection)) {
      return Optional.empty();
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT name FROM main." + TABLE)) {
      return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
    }
  }

  /** Gives an empty copy of a schema the name of its source. */
  public static void copy(Connection source, Connection copy) throws SQLException {
    Optional<String> name = isRecorded(copy) ? read(source) : Optional.empty();
    if (name.isPresent()) {
      try (PreparedStatement row =
          copy.prepareStatement(
              "INSERT INTO "
                  + TABLE
                  + "(id, format, cluster, name, applied_index, applied_term, clock, digest)"
                  + " VALUES (1, 0, '', ?, 0, 0, 0, x'')")) {
        row.setString(1, name.get());
        row.execute();
      }
    }
  }

  private static boolean isRecorded(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet column =
            statement.executeQuery(
                "SELECT 1 FROM temp.pragma_table_info('" + TABLE + "') WHERE name = 'name'")) {
      return column.next();
    }
  }
}
