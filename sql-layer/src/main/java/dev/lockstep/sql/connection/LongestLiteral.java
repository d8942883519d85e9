package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * How low a connection's limit on values may be. SQLite reports a value that exceeds it, except for
 * literals: a blob becomes NULL, and a column's default fails as if memory were missing. They stand
 * in a query or in the schema, and none is longer than its text.
 */
final class LongestLiteral {
  private static final int BYTES_OF_A_CHAR = 3;

  private final ReusableStatement longestDefinition;

  /** Of the schema that is known; at first none. */
  private long knownVersion = Long.MIN_VALUE;

  private long knownBytes;

  LongestLiteral(Connection connection) throws SQLException {
    longestDefinition =
        new ReusableStatement(connection, "SELECT max(octet_length(sql)) FROM main.sqlite_schema");
  }

  /**
   * The wanted limit, or a higher one if the queries need it.
   *
   * @param version of the schema
   * @param committed whether the schema is a committed one: others may have the same version
   */
  int limitFor(int wantedBytes, List<String> queries, int version, boolean committed)
      throws SQLException {
    if (!committed || version != knownVersion) {
      knownBytes = longestDefinition.queryLong();
      knownVersion = committed ? version : Long.MIN_VALUE;
    }
    long bytes = Math.max(wantedBytes, knownBytes);
    for (String query : queries) {
      bytes = Math.max(bytes, (long) BYTES_OF_A_CHAR * query.length());
    }
    return (int) Math.min(bytes, Connections.VALUE_BYTES_MAX);
  }
}
