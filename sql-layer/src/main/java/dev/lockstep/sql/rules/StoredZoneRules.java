package dev.lockstep.sql.rules;

import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.LongToIntFunction;

/**
 * Keeps the places of clients out of what is stored once and compared for ever. SQLite refuses
 * {@code localtime} in indexes, constraints and generated columns, by a test inside its own date
 * functions that the replaced ones cannot make. The word can come there only if a definition takes
 * modifiers from its rows, which is rare: then nobody has another local time than UTC.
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

  /** Of the schema that is known; at first none. */
  private long knownVersion = Long.MIN_VALUE;

  private boolean known;

  public StoredZoneRules(Connection connection) {
    this.connection = connection;
  }

  /**
   * The offsets to use in place of these.
   *
   * @param version of the schema
   * @param committed whether the schema is a committed one: others may have the same version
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
        if (DateRules.mayStorePlace(StatementShape.of(rows.getString(1)))) {
          return true;
        }
      }
      return false;
    }
  }
}
