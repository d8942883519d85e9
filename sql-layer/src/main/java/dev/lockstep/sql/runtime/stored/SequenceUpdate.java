package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds and recognizes the UPDATE statements that allocate values from a sequence. */
public final class SequenceUpdate {
  /** The column list that ends the definition of every sequence table. */
  public static final String COLUMNS = "(next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)";

  public static final List<String> COLUMN_NAMES = List.of("next_val", "increment_by");

  /** The error message for a sequence whose next value would overflow 64 bits. */
  public static final String AT_ITS_END = "the sequence has reached its end";

  /** Begins the names of the triggers that enforce the limits of sequences. */
  public static final String LIMIT_PREFIX = "lockstep_limit_";

  /** An SQL condition that matches the {@code sqlite_schema} rows of sequence tables. */
  public static final String IS_SEQUENCE = "type = 'table' AND sql GLOB '* " + COLUMNS + "'";

  /** A query for the names of the sequences that have triggers. */
  public static final String WITH_TRIGGERS =
      "SELECT name FROM main.sqlite_schema WHERE "
          + IS_SEQUENCE
          + " AND lower(name) IN"
          + " (SELECT lower(tbl_name) FROM main.sqlite_schema WHERE type = 'trigger')";

  /**
   * The SET and RETURNING clauses of the UPDATE that takes one value from a sequence. SQLite turns
   * an integer sum into a REAL when it overflows, so the SQL fails if the sum is a REAL.
   */
  private static final String TAKES_ONE =
      " SET next_val = iif(typeof(next_val + increment_by) = 'real', lockstep_error('"
          + AT_ITS_END
          + "'), next_val + increment_by) RETURNING next_val - increment_by";

  private static final String NAME = "`((?:[^`]++|``)*+)`";

  private static final Pattern OF_QUERY =
      Pattern.compile("UPDATE " + NAME + Pattern.quote(TAKES_ONE) + " AS " + NAME);

  private SequenceUpdate() {}

  /**
   * Returns whether a CREATE TABLE statement defines a sequence, by the same test as {@link
   * #IS_SEQUENCE}.
   */
  public static boolean isSequence(String createTable) {
    return createTable.endsWith(" " + COLUMNS);
  }

  /**
   * A query for a sequence's next value.
   *
   * @param sequence the sequence name in lower case
   * @param label the label of the result column
   * @param counter the table as declared, if the sequence is its {@linkplain CounterUpdate
   *     counter}; otherwise null. A counter goes by its table's name
   */
  public record Query(String sequence, String label, String counter) {}

  /** Returns an UPDATE that allocates and returns the sequence's next value. */
  public static String ofOne(String sequence) {
    return "UPDATE " + Words.name(sequence) + TAKES_ONE;
  }

  /** Returns the UPDATE that replaces a query for the sequence's next value. */
  public static String ofQuery(String sequence, String label) {
    return ofOne(sequence) + " AS " + Words.name(label);
  }

  /** Parses a statement built by {@link #ofQuery}; returns null for any other statement. */
  public static Query queryOf(String sql) {
    if (!sql.startsWith("UPDATE `")) {
      // Fast path: this method is called for every write.
      return CounterUpdate.queryOf(sql);
    }
    Matcher update = OF_QUERY.matcher(sql);
    return update.matches()
        ? new Query(
            SqlNames.lower(update.group(1).replace("``", "`")),
            update.group(2).replace("``", "`"),
            null)
        : null;
  }

  /**
   * Returns an UPDATE that allocates {@code ?1} values and returns the first value and the
   * increment. It allocates nothing if too few values remain.
   */
  public static String ofRange(String sequence) {
    return "UPDATE "
        + Words.name(sequence)
        + " SET next_val = next_val + increment_by * ?1"
        + " WHERE typeof(next_val + increment_by * ?1) = 'integer'"
        + " RETURNING next_val - increment_by * ?1, increment_by";
  }

  /** Returns a query for the sequence's next value, which it does not take. */
  public static String ofState(String sequence) {
    return "SELECT next_val FROM " + Words.name(sequence);
  }

  /** Returns an UPDATE that makes {@code ?1} the sequence's next value. */
  public static String ofSet(String sequence) {
    return "UPDATE " + Words.name(sequence) + " SET next_val = ?1 RETURNING next_val";
  }

  /**
   * Returns an UPDATE that gives a range of unused values back to a sequence, by rewinding its
   * counter. The UPDATE does nothing if the sequence has changed since the allocation. Its
   * parameters are the range's first value, the first value after the range, and the increment.
   */
  public static String ofReturn(String sequence) {
    return returnIf(sequence, "");
  }

  /** Like {@link #ofReturn}, but does nothing if a user has put a trigger on the sequence. */
  public static String ofReturnWithoutTriggers(String sequence) {
    return returnIf(
        sequence,
        (" AND NOT EXISTS (SELECT 1 FROM sqlite_schema WHERE type = 'trigger'"
                + " AND lower(tbl_name) = %s AND name NOT GLOB '%s*')")
            .formatted(Words.string(sequence), LIMIT_PREFIX));
  }

  private static String returnIf(String sequence, String condition) {
    return "UPDATE %s SET next_val = ?1 WHERE next_val = ?2 AND increment_by = ?3%s RETURNING next_val"
        .formatted(Words.name(sequence), condition);
  }

  /**
   * Returns the lower-case names of up to {@code countMax} tables that implement sequences. Omits a
   * table that has a trigger or more than one row, because {@link #ofReturn} could not undo a
   * reservation of values from it.
   */
  public static Set<String> sequencesIn(Connection connection, int countMax) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT name FROM sqlite_schema WHERE "
                + IS_SEQUENCE
                + " AND lower(name)"
                + " NOT IN (SELECT lower(tbl_name) FROM sqlite_schema WHERE type = 'trigger')"
                + " LIMIT ?")) {
      query.setInt(1, countMax);
      try (ResultSet rows = query.executeQuery()) {
        Set<String> names = new LinkedHashSet<>();
        while (rows.next()) {
          String name = SqlNames.lower(rows.getString(1));
          if (!hasSecondRow(connection, name)) {
            names.add(name);
          }
        }
        return names;
      }
    }
  }

  private static boolean hasSecondRow(Connection connection, String table) throws SQLException {
    try (PreparedStatement query =
            connection.prepareStatement(
                "SELECT 1 FROM " + Words.name(table) + " LIMIT 1 OFFSET 1");
        ResultSet rows = query.executeQuery()) {
      return rows.next();
    }
  }
}
