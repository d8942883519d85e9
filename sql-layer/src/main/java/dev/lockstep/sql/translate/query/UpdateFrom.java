package dev.lockstep.sql.translate.query;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.TwoPhaseUpdate;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;

/**
 * Translates {@code UPDATE … FROM}, which Calcite cannot parse, in two parts: the assignments as an
 * UPDATE, and the rest as a query.
 */
public final class UpdateFrom {
  private UpdateFrom() {}

  /** Returns the token index of an UPDATE's FROM clause, or -1 for any other statement. */
  public static int begin(Words words) {
    int end = words.are(0, "UPDATE") ? Suffix.begin(words) : 0;
    int at = 1;
    while (at < end) {
      if (words.are(at, "FROM") && !words.are(at - 1, "DISTINCT")) {
        return at;
      }
      at = words.isSymbol(at, '(') ? words.close(at) + 1 : at + 1;
    }
    return -1;
  }

  /**
   * Translates such an UPDATE, which must have numbered parameters and no RETURNING clause. Returns
   * null if it needs no translation, or is not standard SQL.
   */
  public static String translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    if (schema.compiles(words.sql())) {
      return null;
    }
    Words.Range source = new Words.Range(begin(words), words.size());
    if (words.contains(source, "LATERAL")) {
      // Its translation renames the columns that the assignments use.
      throw new UntranslatableException("UPDATE with LATERAL");
    }
    String assignments = words.text(1, source.begin());
    String newAssignments = QueryTranslation.fragment("UPDATE", assignments, schema);
    String newSource = QueryTranslation.fragment("SELECT *", words.text(source), schema);
    String translated = "UPDATE " + TwoPhaseUpdate.without(newAssignments) + " " + newSource;
    // A part that Calcite cannot parse stays as it is, and SQLite's own error then has the
    // position.
    boolean isPartial = newAssignments.equals(assignments) || newSource.equals(words.text(source));
    return isPartial && !schema.compiles(translated) ? null : translated;
  }
}
