package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Gives each expression of a statement its type and each name its meaning. An instance is valid
 * until the schema changes, and is not thread-safe.
 */
public final class Binder {
  /** Tells how precisely a statement that changes a table may read the clock. */
  public interface Clocks {
    boolean haveFractionFor(CatalogTable table) throws StatementException, SQLException;
  }

  private final Catalog catalog;
  private final boolean isStored;
  private final Clocks clocks;
  private final Tables tables;

  /** With {@code isStored}, it binds existing definitions, whose operators keep their meaning. */
  public Binder(Catalog catalog, boolean isStored, Clocks clocks) {
    this.catalog = catalog;
    this.isStored = isStored;
    this.clocks = clocks;
    this.tables = new Tables(catalog);
  }

  /** Returns the site of an expression in this binder's catalog. */
  public Site site(Site.Destination destination) {
    return new Site(catalog, destination, isStored, true, !isStored);
  }

  /** Binds a query, a change of rows, or CREATE VIEW, TRIGGER or INDEX. */
  public BoundStatement bind(ParsedStatement statement, SchemaViews views)
      throws StatementException, SQLException {
    QueryBinder queries = queriesOf(statement, views, tables);
    BoundStatement bound = statement(statement.tree().explained(), queries, new Scope(null));
    for (Relation.Column column : bound.result().columns()) {
      TypeErrors.refuseInterval(column.type());
    }
    return bound;
  }

  /**
   * Binds a statement that still calls stored routines. Returns its calls of overloaded names, in
   * the order of the text.
   *
   * @param variables the types of the names that a routine's body provides
   */
  public List<StoredCall> chooseOverloads(
      ParsedStatement statement, SchemaViews views, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    KeyTypes widest = new KeyTypes(catalog, ColumnType.BIGINT);
    List<StoredCall> calls = chooseOverloads(statement, views, variables, widest);
    try {
      KeyTypes narrowest = new KeyTypes(catalog, ColumnType.SMALLINT);
      if (!widest.hasGuessed()
          || calls.equals(chooseOverloads(statement, views, variables, narrowest))) {
        return calls;
      }
    } catch (StatementException e) {
      if (!e.error().sqlState().equals(SqlState.AMBIGUOUS_FUNCTION.code())) {
        throw e;
      }
    }
    throw Refusal.of(
        SqlState.AMBIGUOUS_FUNCTION,
        "the choice among overloaded routines depends on the type of a serial key, which is not"
            + " known here; cast the argument");
  }

  private List<StoredCall> chooseOverloads(
      ParsedStatement statement, SchemaViews views, Map<String, SqlType> variables, KeyTypes keys)
      throws StatementException, SQLException {
    QueryBinder queries = queriesOf(statement, views, new Tables(catalog, keys));
    StoredCallBinder calls = queries.expressions().admitStoredCalls();
    List<Relation.Column> columns = new ArrayList<>();
    variables.forEach((name, type) -> {
      SqlType held = type.has(SqlType.Trait.KEY) ? keys.guess() : StoredCallBinder.asValue(type);
      columns.add(new Relation.Column(name, held));
    });
    Scope outer = new Scope(null);
    outer.add(new Source(null, new Relation(columns, true)), List.of());
    statement(statement.tree().explained(), queries, new Scope(outer));
    return calls.choices();
  }

  private QueryBinder queriesOf(ParsedStatement statement, SchemaViews views, Tables known)
      throws StatementException, SQLException {
    QueryBinder queries = new QueryBinder(statement.sql(), site(Site.Destination.STATEMENT), known);
    queries.expressions().setViews(views);
    if (!isStored) {
      queries.setImpliedNames(ImpliedNames.in(statement));
    }
    if (statement.tree().explained() instanceof StatementTree.SearchedChange) {
      queries.names().permitRowAddresses();
    }
    return queries;
  }

  /** Binds an expression of a table's definition. */
  public Bound bind(Expression expression, String source, CatalogTable table, Site site)
      throws StatementException, SQLException {
    Scope scope = Scope.of(table.name(), Tables.relationOf(table), null);
    return new QueryBinder(source, site, tables).ofOneRow(List.of(expression), scope).get(0);
  }

  /** Returns the column of a table as the target of a value, or refuses the value. */
  public BoundChange.Target assign(Bound value, CatalogTable table, String column)
      throws StatementException, SQLException {
    BoundChange.Target target = tables.target(table, column);
    Casts.checkAssignment(value, target.type(), target.label());
    return target;
  }

  private BoundStatement statement(StatementTree tree, QueryBinder queries, Scope scope)
      throws StatementException, SQLException {
    ExpressionBinder expressions = queries.expressions();
    String sql = expressions.source();
    if (tree instanceof StatementTree.Read read) {
      expressions.moveTo(expressions.site().withClockFraction(true));
      return new BoundStatement.Read(
          tree, sql, expressions.site(), queries.query(read.query(), scope));
    } else if (tree instanceof StatementTree.Insert insert) {
      return change(insert.target(), queries, scope).insert(insert);
    } else if (tree instanceof StatementTree.SearchedChange change) {
      return change(change.target(), queries, scope).searched(change);
    } else if (tree instanceof StatementTree.Merge merge) {
      return change(merge.target(), queries, scope).merge(merge);
    } else if (tree instanceof Definition.CreateTableAs table) {
      return new BoundStatement.Read(
          tree, sql, expressions.site(), queries.query(table.query(), scope));
    } else if (tree instanceof Definition.CreateView view) {
      expressions.moveTo(site(Site.Destination.VIEW));
      return new BoundStatement.View(
          tree, sql, expressions.site(), queries.query(view.query(), scope));
    } else if (tree instanceof Definition.CreateIndex index) {
      expressions.moveTo(site(Site.Destination.TABLE));
      Scope row = Scope.of(index.table().name(), columnsOf(index.table(), queries), null);
      return new BoundStatement.Index(
          tree, sql, expressions.site(), queries.ofOneRow(index.key().expressions(), row));
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      return trigger(trigger, queries, scope);
    }
    return new BoundStatement.Other(tree, sql, expressions.site());
  }

  private ChangeBinder change(StatementTree.Target target, QueryBinder queries, Scope scope)
      throws StatementException, SQLException {
    CatalogTable table = tableOf(target.name(), queries);
    ExpressionBinder expressions = queries.expressions();
    expressions.moveTo(expressions.site().withClockFraction(clocks.haveFractionFor(table)));
    return new ChangeBinder(queries, target, table, scope);
  }

  private BoundStatement trigger(Definition.CreateTrigger trigger, QueryBinder queries, Scope scope)
      throws StatementException, SQLException {
    Site site = site(Site.Destination.TRIGGER);
    queries.expressions().moveTo(site);
    Relation row = columnsOf(trigger.table(), queries);
    scope.addQualified(new Source("new", row));
    scope.addQualified(new Source("old", row));
    Bound when =
        trigger.when() == null ? null : queries.ofOneRow(List.of(trigger.when()), scope).get(0);
    List<BoundStatement> steps = new ArrayList<>();
    for (StatementTree step : trigger.body()) {
      steps.add(statement(step, queries, scope));
    }
    return new BoundStatement.Trigger(trigger, queries.expressions().source(), site, when, steps);
  }

  private Relation columnsOf(ObjectName name, QueryBinder queries)
      throws StatementException, SQLException {
    return queries.tables().relation(tableOf(name, queries));
  }

  private static CatalogTable tableOf(ObjectName name, QueryBinder queries)
      throws StatementException, SQLException {
    return queries.table(name.schema(), name.name(), name.span(), new Scope(null));
  }
}
