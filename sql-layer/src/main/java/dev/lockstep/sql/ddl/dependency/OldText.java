package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Knows where the text of a view or trigger meant something else to an earlier translation. */
final class OldText {
  private OldText() {}

  /**
   * Whether a name would find another column. An object without a dialect may be from SQLite's
   * kind, or from a release that resolved names as SQLite does.
   */
  static boolean dependsOnNameRules(SchemaObject object, Catalog catalog) throws SQLException {
    return object.row().dialect() == null
        && !MentionBinder.hasOneMeaning(object.parsedWritten(), catalog);
  }

  /** Whether {@code *} stands over USING or NATURAL, whose columns may be in SQLite's order. */
  static boolean dependsOnJoinOrder(SchemaObject object) {
    return !object.row().ordersJoinsLikePostgres()
        && !mergingSelects(object.parsedWritten()).isEmpty();
  }

  /**
   * Returns the text with the columns in place of each such {@code *}, in the order that they have.
   * Returns null if that order is not certain, or the columns have no unique names.
   */
  static String withJoinOrder(SchemaObject object, Catalog catalog) throws SQLException {
    ParsedStatement written = object.parsedWritten();
    if (!dependsOnJoinOrder(object)) {
      return written.sql();
    }
    List<QueryTree.Select> selects = mergingSelects(written);
    boolean hasSqlitesOrder =
        object.row().dialect() != null
            || mergingSelects(object.parsedStored()).size() == selects.size();
    // A common table could hide the table of the same name.
    if (!hasSqlitesOrder || SqlTexts.tokens(written.sql()).contains("with")) {
      return null;
    }
    EditedText text = new EditedText(written.sql());
    for (QueryTree.Select select : selects) {
      Span from = select.from().getFirst().span().through(select.from().getLast().span());
      List<String> columns;
      try {
        columns = catalog.labels("SELECT * FROM " + from.in(written.sql()));
      } catch (InvalidStatementException needsTranslation) {
        return null;
      }
      if (columns.stream().map(SqlNames::lower).distinct().count() < columns.size()) {
        return null;
      }
      String list = columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
      starsOf(select, written.sql()).forEach(star -> text.replace(star, list));
    }
    return text.current();
  }

  /** Returns the SELECTs that have {@code *} over USING or NATURAL. The statement may be null. */
  private static List<QueryTree.Select> mergingSelects(ParsedStatement statement) {
    List<QueryTree.Select> found = new ArrayList<>();
    if (statement != null) {
      new TreeWalker<RuntimeException>() {
        @Override
        protected void select(QueryTree.Select select) {
          if (!starsOf(select, statement.sql()).isEmpty()
              && select.from().stream().anyMatch(join -> merges(join, statement.sql()))) {
            found.add(select);
          }
          super.select(select);
        }
      }.statement(statement.tree());
    }
    return found;
  }

  private static List<Span> starsOf(QueryTree.Select select, String sql) {
    return select.outputs().stream()
        .map(QueryTree.Output::span)
        .filter(span -> span.in(sql).equals("*"))
        .toList();
  }

  private static boolean merges(QueryTree.Join join, String sql) {
    List<String> tokens = SqlTexts.tokens(join.span().in(sql));
    return join.words().contains("NATURAL")
        || tokens.contains("using")
        || tokens.contains("natural");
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
      List<Form> forms =
          outputs.stream().map(each -> each.expression().ungrouped().form()).toList();
      for (int i = 0; i < outputs.size() && outputs.size() <= names.size(); i++) {
        QueryTree.Output output = outputs.get(i);
        boolean isBeforeStars = !forms.subList(0, i + 1).contains(Form.STAR);
        boolean isAfterStars = i > forms.lastIndexOf(Form.STAR);
        if (output.alias() == null
            && forms.get(i) != Form.COLUMN
            && (isBeforeStars || isAfterStars)) {
          String name = names.get(isBeforeStars ? i : names.size() - outputs.size() + i);
          text.replace(
              output.span(), text.original(output.span()) + " AS " + SqlNames.quoted(name));
        }
      }
    }
    return text.current();
  }
}
