package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds the schemas that a statement needs because it names their objects, used or not. */
final class NamedObjects extends TreeWalker<SQLException> {
  private final Catalog catalog;
  private final boolean onlyTypes;
  private final List<RequiredRights> all = new ArrayList<>();

  private NamedObjects(Catalog catalog, boolean onlyTypes) {
    this.catalog = catalog;
    this.onlyTypes = onlyTypes;
  }

  /** Returns USAGE on the schemas of the tables, functions and types in a tree. */
  static RequiredRights toNameAllIn(StatementTree tree, Catalog catalog) throws SQLException {
    return new NamedObjects(catalog, false).in(tree);
  }

  /** Returns USAGE on the schemas of the types in a tree, which no translation shows. */
  static RequiredRights toNameTypesIn(StatementTree tree, Catalog catalog) throws SQLException {
    return new NamedObjects(catalog, true).in(tree);
  }

  private RequiredRights in(StatementTree tree) throws SQLException {
    statement(tree);
    return RequiredRights.all(all);
  }

  @Override
  public void expression(Expression node) throws SQLException {
    switch (node.form()) {
      case CAST, POSTFIX_CAST, TYPED_LITERAL -> type(node.name());
      case CALL -> add(node.name(), !onlyTypes && catalog.routines().has(node.name()));
      default -> {}
    }
    super.expression(node);
  }

  @Override
  protected void join(QueryTree.Join join) throws SQLException {
    if (!onlyTypes && join.source() instanceof QueryTree.Named named) {
      String name = named.name();
      add(name, catalog.schema().relation(name) != null || catalog.routines().has(name));
    }
    super.join(join);
  }

  @Override
  protected void column(Definition.Column column) throws SQLException {
    if (column.type() != null) {
      type(column.type().text());
    }
    super.column(column);
  }

  private void type(String text) throws SQLException {
    Words words = Words.of(text);
    if (words.size() > 0) {
      add(words.unquoted(0), catalog.schema().types().contains(words.unquoted(0)));
    }
  }

  private void add(String name, boolean exists) {
    if (exists) {
      all.add(RequiredRights.toName(name));
    }
  }
}
