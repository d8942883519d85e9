package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads {@code ctid} in UPDATE and DELETE as the rowid. Migrations use it to tell duplicate rows
 * apart. Queries cannot show it, since its values differ from PostgreSQL's.
 */
final class RowAddresses extends FormExpander {
  private static final String CTID = "ctid";

  /** A source of rows in scope. The table is null for a subquery. */
  private record Source(String name, String table) {}

  private final Catalog catalog;
  private final List<Source> scope = new ArrayList<>();
  private final Set<String> tables = new HashSet<>();
  private final Set<Span> unlabelled = new HashSet<>();

  /** The table from which each reference reads. */
  private final Map<Expression, String> references = new HashMap<>();

  RowAddresses(ParsedStatement statement, Catalog catalog) {
    super(statement);
    this.catalog = catalog;
  }

  @Override
  String expand() throws StatementException, SQLException {
    if (statement.tree().explained() instanceof StatementTree.SearchedChange change
        && SqlNames.lower(statement.sql()).contains(CTID)) {
      enter(change.from());
      scope.add(new Source(change.target().alias(), change.target().table()));
      tables.add(change.target().table());
      statement(change);
    }
    for (String table : tables) {
      if (catalog.columnsOf(table).stream()
          .anyMatch(column -> SqlNames.same(CTID, column.name()))) {
        return statement.sql();
      }
    }
    for (Map.Entry<Expression, String> reference : references.entrySet()) {
      Expression node = reference.getKey();
      if (catalog.isTable(reference.getValue())) {
        String qualifier = node.qualifier() == null ? "" : Words.name(node.qualifier()) + ".";
        replace(
            node.span(),
            qualifier + "_rowid_" + (unlabelled.contains(node.span()) ? " AS " + CTID : ""));
      }
    }
    return text.current();
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    // ORDER BY sees the sources of the first SELECT.
    int outer = enter(query.selects().get(0).from());
    super.query(query);
    scope.subList(outer, scope.size()).clear();
  }

  @Override
  protected void select(Select select) throws StatementException {
    int outer = enter(select.from());
    super.select(select);
    scope.subList(outer, scope.size()).clear();
  }

  @Override
  protected void output(Output output) throws StatementException {
    unlabelled.add(output.span());
    super.output(output);
  }

  @Override
  public void expression(Expression node) throws StatementException {
    super.expression(node);
    if (node.form() == Form.COLUMN && SqlNames.same(CTID, node.name())) {
      scope.stream()
          .filter(
              source -> node.qualifier() == null || SqlNames.same(node.qualifier(), source.name()))
          .reduce((outer, inner) -> inner)
          .map(Source::table)
          .ifPresent(table -> references.put(node, table));
    }
  }

  /** Adds sources to the scope, and returns its size before. */
  private int enter(List<Join> joins) {
    int outer = scope.size();
    for (Join join : joins) {
      String table = join.source() instanceof QueryTree.Named named ? named.name() : null;
      scope.add(new Source(nameOf(join), table));
      if (table != null) {
        tables.add(table);
      }
    }
    return outer;
  }
}
