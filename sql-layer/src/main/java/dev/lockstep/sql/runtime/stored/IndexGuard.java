package dev.lockstep.sql.runtime.stored;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.CRC32C;

/**
 * A statement without effect that holds a checksum of the names of all indexes, which {@link
 * SqlMode#schemaDigest} leaves out. Replicas refuse its script if the indexes have changed. Its
 * text is part of the log format.
 */
public final class IndexGuard {
  private static final String START = "SELECT /*format 4: DO*/ 'indexes', ";

  private IndexGuard() {}

  /** Returns the guard for the present indexes. */
  public static String of(Connection connection) throws SQLException {
    CRC32C checksum = new CRC32C();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT quote(name) || ' ' || quote(tbl_name) FROM main.sqlite_schema WHERE type ="
                    + " 'index' AND sql NOT NULL AND tbl_name NOT GLOB 'sqlite_*' ORDER BY name")) {
      while (rows.next()) {
        checksum.update(rows.getBytes(1));
      }
    }
    return START + checksum.getValue();
  }

  /** Whether a definition is a guard that was made for other indexes. */
  public static boolean isStale(String sql, Connection connection) throws SQLException {
    return sql.startsWith(START) && !sql.equals(of(connection));
  }
}
