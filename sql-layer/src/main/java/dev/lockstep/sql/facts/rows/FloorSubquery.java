package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.InsertText.Gap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and recognizes the subquery of a {@link FlooredInsert} that yields the floor if it exceeds
 * all keys in the table, or else NULL.
 */
final class FloorSubquery {
  /** Matches the subquery from {@link #asKey}, which alone uses the alias k. */
  private static final Pattern SOLE_KEY =
      Pattern.compile(
          "\\(SELECT k FROM \\(SELECT (\\?\\d*) AS k\\) WHERE k > (max\\()?"
              + "\\(SELECT ifnull\\(max\\((?:`[^`]*+`)++\\), 0\\) FROM main\\.(?:`[^`]*+`)++\\)"
              + "(, \\(SELECT [^']{1,120}(?:'[^']*+')++\\)\\))?\\)");

  private FloorSubquery() {}

  /** Adds the subquery as the whole key of a single row, and leaves a gap for the floor. */
  static Gap asKey(ParsedInsert insert, Gap key) {
    return add(insert, key, "k");
  }

  /** Adds the subquery as a part of an expression, and leaves a gap for the floor. */
  static Gap asOperand(ParsedInsert insert, Gap operand) {
    return add(insert, operand, "f");
  }

  private static Gap add(ParsedInsert insert, Gap place, String alias) {
    return new Gap(
        place.before() + "(SELECT " + alias + " FROM (SELECT ",
        " AS " + alias + ") WHERE " + alias + " > " + insert.greatestKey() + ")" + place.behind());
  }

  /**
   * Converts an INSERT from {@link #asKey} into one that stores exactly the floor as its key.
   * Returns null for any other SQL.
   */
  static String exactFormOf(String sql) {
    Matcher key = SOLE_KEY.matcher(sql);
    return key.find() ? key.replaceFirst("$1") : null;
  }
}
