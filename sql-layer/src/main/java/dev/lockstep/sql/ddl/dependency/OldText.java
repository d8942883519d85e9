package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;

/** Knows where the text of a view or trigger meant something else to an earlier translation. */
final class OldText {
  private OldText() {}

  /** Whether {@code *} stands over USING or NATURAL, whose columns were in SQLite's order. */
  static boolean dependsOnJoinOrder(SchemaObject object) {
    ParsedStatement written = object.parsedWritten();
    if (written == null || object.row().ordersJoinsLikePostgres()) {
      return false;
    }
    var finder =
        new TreeWalker<RuntimeException>() {
          boolean found;

          @Override
          protected void select(QueryTree.Select select) {
            found |=
                select.outputs().stream().anyMatch(each -> each.span().in(written.sql()).equals("*"))
                    && select.from().stream().anyMatch(join -> merges(join, written.sql()));
            super.select(select);
          }
        };
    finder.statement(written.tree());
    return finder.found;
  }

  private static boolean merges(QueryTree.Join join, String sql) {
    List<String> tokens = SqlTexts.tokens(join.span().in(sql));
    return join.words().contains("NATURAL") || tokens.contains("using") || tokens.contains("natural");
  }

  /**
   * Returns the text of a view with an alias for each computed column that has none, since such a
   * column was named by its text. Leaves out the columns between two stars.
   *
   * @param names the names that the view's columns have
   */
  static String withColumnNames(ParsedStatement written, List<String> names) {
    EditedText text = new EditedText(written.sql());
    if (written.tree() instanceof Definition.CreateView view && view.columns().isEmpty()) {
      QueryTree.Select first = view.query().selects().getFirst();
      List<QueryTree.Output> outputs = first.isValues() ? List.of() : first.outputs();
      List<Form> forms = outputs.stream().map(each -> each.expression().ungrouped().form()).toList();
      for (int i = 0; i < outputs.size() && outputs.size() <= names.size(); i++) {
        QueryTree.Output output = outputs.get(i);
        boolean isBeforeStars = !forms.subList(0, i + 1).contains(Form.STAR);
        boolean isAfterStars = i > forms.lastIndexOf(Form.STAR);
        if (output.alias() == null && forms.get(i) != Form.COLUMN && (isBeforeStars || isAfterStars)) {
          String name = names.get(isBeforeStars ? i : names.size() - outputs.size() + i);
          text.replace(output.span(), text.original(output.span()) + " AS " + SqlNames.quoted(name));
        }
      }
    }
    return text.current();
  }
}
