package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends the query of an upsert with WHERE, if SQLite would take ON CONFLICT for the ON of a join.
 */
final class UpsertSource {
  private UpsertSource() {}

  /** Returns the INSERTs that have ON CONFLICT after a query. */
  static List<StatementTree.Insert> in(ParsedStatement statement) {
    List<StatementTree.Insert> upserts = new ArrayList<>();
    for (StatementTree step : statement.steps()) {
      if (step instanceof StatementTree.Insert insert
          && insert.rows() != null
          && !insert.upserts().isEmpty()) {
        upserts.add(insert);
      }
    }
    return upserts;
  }

  static String terminate(ParsedStatement statement) {
    EditedText text = new EditedText(statement.sql());
    for (StatementTree.Insert insert : in(statement)) {
      List<Select> selects = insert.rows().selects();
      for (Join join : selects.get(selects.size() - 1).from()) {
        if (join.span().end() == insert.source().end()
            && join.on() == null
            && join.using().isEmpty()) {
          text.replace(join.span(), text.original(join.span()) + " WHERE true");
        }
      }
    }
    return text.current();
  }
}
