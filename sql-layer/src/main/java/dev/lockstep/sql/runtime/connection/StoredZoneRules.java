package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.LongToIntFunction;

/**
 * Keeps the client's time zone from affecting indexes, constraints and generated columns.
 *
 * <p>For example, an index on {@code date(a, b)} would depend on the time zone if column {@code b}
 * held {@code 'localtime'}. SQLite's own date functions detect this, but Lockstep's replacements
 * cannot. If the schema has such an expression, only clients in UTC may use {@code localtime}.
 */
public final class StoredZoneRules {
  private static final LongToIntFunction REFUSED =
      second -> {
        throw new IllegalStateException(
            "localtime can only be UTC in this database, because a constraint, an index or a"
                + " generated column has a date function whose modifiers are not fixed");
      };

  private static final String CANDIDATES =
      "SELECT sql FROM sqlite_schema WHERE type IN ('table', 'index')"
          + " AND (sql LIKE '%date%(%' OR sql LIKE '%time%(%' OR sql LIKE '%julianday%(%'"
          + " OR sql LIKE '%unixepoch%(%')";

  private final Connection connection;

  /**
   * The schema version that was last checked for expressions that may depend on the time zone, or
   * {@code Long.MIN_VALUE} if none. {@code known} caches the result of that check.
   */
  private long knownVersion = Long.MIN_VALUE;

  private boolean known;

  public StoredZoneRules(Connection connection) {
    this.connection = connection;
  }

  /**
   * Returns the time zone for a client's statements, as a function from an epoch second to its UTC
   * offset. This is normally {@code offsets}, the client's own zone. If an index, constraint or
   * generated column could depend on the zone, returns a function that throws instead.
   *
   * @param version the schema version, under which the result of the check is cached
   * @param committed whether the schema is committed. If not, the cache is bypassed, because
   *     different uncommitted schemas can have the same version
   */
  public LongToIntFunction check(LongToIntFunction offsets, int version, boolean committed)
      throws SQLException {
    if (!committed) {
      return find() ? REFUSED : offsets;
    }
    if (version != knownVersion) {
      known = find();
      knownVersion = version;
    }
    return known ? REFUSED : offsets;
  }

  private boolean find() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(CANDIDATES)) {
      while (rows.next()) {
        if (DateCalls.mayStorePlace(StatementShape.of(rows.getString(1)))) {
          return true;
        }
      }
      return false;
    }
  }
}
