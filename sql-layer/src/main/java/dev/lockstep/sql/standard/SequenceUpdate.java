package dev.lockstep.sql.standard;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The UPDATEs that take numbers of a sequence. */
public final class SequenceUpdate {
  private static final String TAKES_ONE =
      " SET next_val = next_val + increment_by RETURNING next_val - increment_by AS ";

  private static final String NAME = "((?:`[^`]*+`)++)";
  private static final Pattern OF_ONE =
      Pattern.compile("UPDATE " + NAME + Pattern.quote(TAKES_ONE) + NAME);

  private SequenceUpdate() {}

  /** What a query for the next number is translated to. */
  static String ofOne(String sequence, String label) {
    return "UPDATE " + Words.name(sequence) + TAKES_ONE + Words.name(label);
  }

  /** The sequence of such a translation; null for any other statement. */
  public static String sequenceOf(String sql) {
    Matcher update = OF_ONE.matcher(sql);
    if (!update.matches()) {
      return null;
    }
    String quoted = update.group(1);
    return quoted.substring(1, quoted.length() - 1).replace("``", "`");
  }

  /**
   * Takes as many numbers as its first parameter says, and returns the first. It takes none unless
   * they are consecutive, positive and less than its second parameter.
   */
  public static String ofRange(String sequence) {
    return "UPDATE "
        + Words.name(sequence)
        + " SET next_val = next_val + increment_by * ?1"
        + " WHERE (?1 = 1 OR increment_by = 1) AND next_val BETWEEN 1 AND ?2 - ?1"
        + " RETURNING next_val - increment_by * ?1";
  }
}
