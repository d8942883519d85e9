package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Computes how far a connection's limit on value sizes can safely be lowered. SQLite does not
 * properly report a literal that exceeds the limit: a blob becomes NULL, and a column default fails
 * as out of memory. The limit must therefore be at least the length of the longest query and of the
 * longest CREATE statement in the schema.
 */
final class LongestLiteral {
  private static final int BYTES_OF_A_CHAR = 3;

  private final ReusableStatement longestDefinition;

  /** The schema version for which {@code knownBytes} was computed; initially none. */
  private long knownVersion = Long.MIN_VALUE;

  private long knownBytes;

  LongestLiteral(Connection connection) throws SQLException {
    longestDefinition =
        new ReusableStatement(connection, "SELECT max(octet_length(sql)) FROM main.sqlite_schema");
  }

  /**
   * Returns {@code wantedBytes}, raised if a literal in the queries or the schema could be longer.
   *
   * @param version the schema version
   * @param committed whether the schema is committed; uncommitted schemas can share a version
   *     number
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
