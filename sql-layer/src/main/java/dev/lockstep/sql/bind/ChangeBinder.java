package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ReferringKey;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.Typed;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds one INSERT, UPDATE or DELETE. */
final class ChangeBinder {
  private final QueryBinder queries;
  private final ExpressionBinder expressions;
  private final StatementTree.Target target;
  private final CatalogTable table;
  private final Relation columns;
  private final Scope outer;
  private final List<BoundQuery.CommonTable> with;

  ChangeBinder(QueryBinder queries, StatementTree.Target target, CatalogTable table, Scope scope)
      throws StatementException, SQLException {
    this.queries = queries;
    this.expressions = queries.expressions();
    this.target = target;
    this.table = table;
    this.columns = queries.tables().relation(table);
    this.outer = new Scope(scope);
    this.with = queries.with(target.with(), outer);
  }

  BoundChange insert(StatementTree.Insert insert) throws StatementException, SQLException {
    List<BoundChange.Target> targets =
        targets(
            insert.columns().isEmpty()
                ? table.insertable().stream().map(CatalogTable.Column::name).toList()
                : insert.columns());
    QueryTree tree = insert.rows();
    boolean assignsEachRow =
        tree != null && tree.hasIndependentResults() && tree.orderBy().isEmpty();
    BoundQuery rows = null;
    if (assignsEachRow) {
      rows = queries.separateRows(tree, outer);
      for (BoundSelect row : rows.selects()) {
        check(targets, row.results().values());
      }
    } else if (tree != null) {
      rows = queries.query(tree, outer);
      check(targets, Rows.valuesOf(rows.result()));
    }
    List<BoundChange.Upsert> upserts = new ArrayList<>();
    for (StatementTree.Upsert upsert : insert.upserts()) {
      upserts.add(upsert(upsert));
    }
    return new BoundChange.Insert(
        insert,
        expressions.source(),
        expressions.site(),
        table,
        with,
        targets,
        rows,
        assignsEachRow,
        referringKey(),
        upserts,
        returning(insert.returning()));
  }

  /** A BEFORE trigger may still supply the key, so the check is then left to its folding. */
  private @Nullable ReferringKey referringKey() throws SQLException {
    ReferringKey key = ReferringKey.of(table);
    return key == null
            || expressions.site().catalog().routines().triggersOf(table.name()).stream()
                .anyMatch(trigger -> trigger.isBefore() && trigger.events().contains(Event.INSERT))
        ? null
        : key;
  }

  private BoundChange.Upsert upsert(StatementTree.Upsert upsert)
      throws StatementException, SQLException {
    Scope scope = Scope.of(target.alias(), columns, outer);
    // SQLite finds the index only if the expressions are those that CREATE INDEX has stored.
    Site site = expressions.site();
    expressions.moveTo(site.with(Site.Destination.TABLE));
    List<Bound> index = queries.values(upsert.index(), scope);
    expressions.moveTo(site);
    scope.addQualified(new Source("excluded", columns));
    return new BoundChange.Upsert(
        index, set(upsert.assignments(), scope), queries.values(upsert.clauses(), scope));
  }

  BoundChange searched(StatementTree.SearchedChange change)
      throws StatementException, SQLException {
    Scope scope = new Scope(outer);
    FromBinder sources = new FromBinder(queries, change.from(), scope, outer);
    scope.add(new Source(target.alias(), columns), List.of());
    BoundFrom from = sources.finish();
    Set<String> read = new HashSet<>();
    List<BoundChange.Assignment> assignments =
        queries.noting(read, () -> set(change.assignments(), scope));
    List<Expression> clauses = new ArrayList<>(Stream.ofNullable(change.where()).toList());
    clauses.addAll(change.orderBy());
    return new BoundChange.Searched(
        change,
        expressions.source(),
        expressions.site(),
        table,
        with,
        from,
        assignments,
        mayBeTable(read),
        queries.values(clauses, scope),
        queries.limits(change.limit(), scope),
        returning(change.returning()));
  }

  /** Any view may read the table, now or after it is replaced. */
  private boolean mayBeTable(Set<String> names) throws SQLException {
    for (String name : names) {
      CatalogTable read = expressions.site().catalog().table(name);
      if (SqlNames.same(name, table.name()) || (read != null && read.view() != null)) {
        return true;
      }
    }
    return false;
  }

  private List<BoundChange.Assignment> set(List<StatementTree.Assignment> assignments, Scope scope)
      throws StatementException, SQLException {
    List<BoundChange.Assignment> bound = new ArrayList<>();
    for (StatementTree.Assignment assignment : assignments) {
      List<BoundChange.Target> targets = targets(assignment.columns());
      Bound value = expressions.requireValue(expressions.root(assignment.value(), scope));
      check(targets, targets.size() == 1 ? List.of(value) : Rows.valuesOf(value));
      bound.add(new BoundChange.Assignment(targets, value));
    }
    return bound;
  }

  private List<BoundChange.Target> targets(List<String> names)
      throws StatementException, SQLException {
    List<BoundChange.Target> targets = new ArrayList<>();
    for (String name : names) {
      targets.add(queries.tables().target(table, name));
    }
    return targets;
  }

  private static void check(List<BoundChange.Target> targets, List<? extends Typed> values)
      throws StatementException {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      Casts.checkAssignment(values.get(i), targets.get(i).type(), targets.get(i).label());
    }
  }

  private Results returning(List<Output> outputs) throws StatementException, SQLException {
    return new ResultBinder(queries, Scope.of(target.table(), columns, outer))
        .bind(outputs, ResultBinder.Kind.LABELLED);
  }
}
