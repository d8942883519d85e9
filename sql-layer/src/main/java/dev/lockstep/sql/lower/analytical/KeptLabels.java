package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Keeps the labels of result columns, which SQLite takes from their text, when that text changes.
 */
public final class KeptLabels {
  private KeptLabels() {}

  /** Gives an edited result its original text as an alias, unless something else names it. */
  public static void keep(Output output, EditedText text) {
    keep(output, text, false);
  }

  /** Like {@link #keep(Output, EditedText)}, with PostgreSQL's label in the standard mode. */
  static void keep(Output output, EditedText text, boolean isStandard) {
    Form form = output.expression().ungrouped().form();
    if (output.alias() != null || form == Form.COLUMN || form == Form.STAR) {
      return;
    }
    String original = text.original(output.span());
    String edited = text.current(output.span());
    if (!edited.equals(original)) {
      String label = isStandard ? PostgresLabels.of(output) : original;
      text.replace(output.span(), edited + " AS " + SqlNames.quoted(label));
    }
  }
}
