package dev.lockstep.sql.standard;

import dev.lockstep.sql.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The UPDATEs that take numbers of a sequence. */
public final class SequenceUpdate {
  /** What they fail with where the next number would not fit 64 bits. */
  public static final String AT_ITS_END = "the sequence has reached its end";

  /** SQLite goes on with a REAL where a sum overflows. */
  private static final String TAKES_ONE =
      " SET next_val = iif(typeof(next_val + increment_by) = 'real', lockstep_error('"
          + AT_ITS_END
          + "'), next_val + increment_by) RETURNING next_val - increment_by";

  private static final String NAME = "`((?:[^`]++|``)*+)`";

  private static final Pattern OF_QUERY =
      Pattern.compile("UPDATE " + NAME + Pattern.quote(TAKES_ONE) + " AS " + NAME);

  private SequenceUpdate() {}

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
}
