package dev.lockstep.importer.meaning;

import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the results of views and subqueries the labels that they have in SQLite. There, a result
 * without an alias is called by its text, {@code count(*)}, and in PostgreSQL {@code count}.
 */
final class ResultLabels extends TreeWalker<RuntimeException> {
  /** The queries whose results are read by name. */
  private final List<QueryTree> sources = new ArrayList<>();

  private final List<Expression> references = new ArrayList<>();

  private ResultLabels() {}

  static String pin(String sql) {
    return pin(sql, _ -> true);
  }

  /** Pins only the labels that pass a test. */
  static String pin(String sql, Predicate<String> isWanted) {
    StatementTree tree = SqliteMeaning.parse(sql);
    if (tree == null) {
      return sql;
    }
    ResultLabels found = new ResultLabels();
    found.statement(tree);
    if (tree instanceof Definition.CreateView view && view.columns().isEmpty()) {
      found.sources.add(view.query());
    } else if (tree instanceof Definition.CreateTableAs table && table.columns().isEmpty()) {
      found.sources.add(table.query());
    }
    EditedText text = new EditedText(sql);
    found.sources.stream()
        .flatMap(found::unnamed)
        .map(QueryTree.Output::span)
        .filter(span -> isWanted.test(span.in(sql)))
        // A result may contain others, which must be replaced first.
        .sorted(Comparator.comparingInt(Span::end))
        .forEach(span ->
            text.replace(span, text.current(span) + " AS " + SqlNames.quoted(span.in(sql))));
    return text.current();
  }

  private Stream<QueryTree.Output> unnamed(QueryTree query) {
    QueryTree.Select first = query.selects().getFirst();
    return first.outputs().stream()
        .filter(output -> !first.isValues() && output.alias() == null)
        .filter(
            output -> !List.of(Form.COLUMN, Form.STAR).contains(output.expression().bare().form()))
        .filter(output -> !isUsedByImpliedName(output.expression(), query));
  }

  /** Whether the statement relies on PostgreSQL's label, as with {@code ORDER BY count}. */
  private boolean isUsedByImpliedName(Expression value, QueryTree query) {
    if (value.form() != Form.CALL || value.contains(node -> node.isWord(value.name()))) {
      return false;
    }
    Span inside = query.span();
    return query.orderBy().stream().anyMatch(key -> key.operand(0).isWord(value.name()))
        || references.stream()
            .filter(use -> use.span().start() < inside.start() || use.span().end() > inside.end())
            .anyMatch(use -> SqlNames.same(use.name(), value.name()));
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    super.commonTable(table);
    if (table.columns().isEmpty()) {
      sources.add(table.query());
    }
  }

  @Override
  protected void join(QueryTree.Join join) {
    super.join(join);
    if (join.source() instanceof QueryTree.Derived derived && join.columns().isEmpty()) {
      sources.add(derived.query());
    }
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (node.form() == Form.COLUMN) {
      references.add(node);
    }
  }
}
