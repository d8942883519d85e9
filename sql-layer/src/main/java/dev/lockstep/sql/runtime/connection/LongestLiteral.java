package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.function.StatementContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Computes the lowest safe setting for SQLite's limit on the size of a value. The limit must not be
 * below the size of any literal, because SQLite mishandles oversized literals: a blob becomes NULL,
 * and a column default fails as out of memory. A literal cannot be longer than its statement, so
 * this class measures the queries and the schema's CREATE statements.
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
   * Returns the value size limit to set in SQLite. This is {@code wantedBytes}, or more if a
   * literal in the queries or the schema could exceed that size.
   *
   * @param version the schema version, by which the schema's size is cached
   * @param committed whether the schema is committed. If not, nothing is cached, because different
   *     uncommitted schemas can have the same version
   */
  int limitFor(int wantedBytes, List<String> queries, int version, boolean committed)
      throws SQLException {
    if (!committed || version != knownVersion) {
      knownBytes = longestDefinition.queryLong();
      knownVersion = committed ? version : Long.MIN_VALUE;
    }
    long bytes = Math.max(wantedBytes, knownBytes);
    for (String query : queries) {
      if (IntegrityChecks.mayBeIn(query)) {
        // FTS4 hides an oversized value from the check, which then reports a damaged index.
        return StatementContext.VALUE_BYTES_MAX;
      }
      bytes = Math.max(bytes, (long) BYTES_OF_A_CHAR * query.length());
    }
    return (int) Math.min(bytes, StatementContext.VALUE_BYTES_MAX);
  }
}
