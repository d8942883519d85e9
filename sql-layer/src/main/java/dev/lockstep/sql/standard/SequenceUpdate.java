package dev.lockstep.sql.standard;

import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The UPDATEs that take numbers of a sequence. */
public final class SequenceUpdate {
  /** What they fail with where the next number would not fit 64 bits. */
  public static final String AT_ITS_END = "the sequence has reached its end";

  /** Whether a row of {@code sqlite_schema} is a table that {@code CREATE SEQUENCE} has made. */
  public static final String IS_SEQUENCE =
      "type = 'table' AND sql GLOB '* " + Sequences.COLUMNS + "'";

  /** SQLite goes on with a REAL where a sum overflows. */
  private static final String TAKES_ONE =
      " SET next_val = iif(typeof(next_val + increment_by) = 'real', lockstep_error('"
          + AT_ITS_END
          + "'), next_val + increment_by) RETURNING next_val - increment_by";

  private static final String NAME = "`((?:[^`]++|``)*+)`";

  private static final Pattern OF_QUERY =
      Pattern.compile("UPDATE " + NAME + Pattern.quote(TAKES_ONE) + " AS " + NAME);

  private SequenceUpdate() {}

  /** The test of {@link #IS_SEQUENCE} for the text of a CREATE TABLE. */
  public static boolean isSequence(String createTable) {
    return createTable.endsWith(" " + Sequences.COLUMNS);
  }

  /**
   * A query for the next number.
   *
   * @param sequence in lower case
   * @param label of its column
   */
  public record Query(String sequence, String label) {}

  /** Takes the next number, and returns it. */
  public static String ofOne(String sequence) {
    return "UPDATE " + Words.name(sequence) + TAKES_ONE;
  }

  /** What a query for the next number is translated to. */
  static String ofQuery(String sequence, String label) {
    return ofOne(sequence) + " AS " + Words.name(label);
  }

  /** The query of such a translation; null for any other statement. */
  public static Query queryOf(String sql) {
    if (!sql.startsWith("UPDATE `")) {
      // It is asked of every write.
      return null;
    }
    Matcher update = OF_QUERY.matcher(sql);
    return update.matches()
        ? new Query(
            SqlNames.lower(update.group(1).replace("``", "`")), update.group(2).replace("``", "`"))
        : null;
  }

  /**
   * Takes as many numbers as its parameter says, and returns the first and the increment. It takes
   * none if the sequence has not so many left.
   */
  public static String ofRange(String sequence) {
    return "UPDATE "
        + Words.name(sequence)
        + " SET next_val = next_val + increment_by * ?1"
        + " WHERE typeof(next_val + increment_by * ?1) = 'integer'"
        + " RETURNING next_val - increment_by * ?1, increment_by";
  }

  /**
   * Gives back a range, if the sequence is as taking it has left it. The parameters are its first
   * number, the one behind its last, and the increment.
   */
  public static String ofReturn(String sequence) {
    return "UPDATE "
        + Words.name(sequence)
        + " SET next_val = ?1 WHERE next_val = ?2 AND increment_by = ?3 RETURNING next_val";
  }

  /**
   * The tables that {@code CREATE SEQUENCE} has made, in lower case, unless they have a trigger or
   * further rows: {@link #ofReturn} would not undo what {@link #ofRange} does to those.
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
