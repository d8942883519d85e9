package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds a RETURNING clause. There SQLite knows the changed table only by its own name, and no
 * joined table at all, so those sources get roles by which lowering finds their columns.
 *
 * @param joined the statement's other tables
 * @param joinedSlots their columns that need no qualifier
 * @param starHasJoined whether a bare star includes their columns
 */
record ReturningBinder(
    QueryBinder queries,
    StatementTree.Target target,
    Relation changed,
    Scope outer,
    List<Source> joined,
    List<Scope.Slot> joinedSlots,
    boolean starHasJoined) {

  /** Returns the scope in which a name without a qualifier prefers the changed table. */
  Scope scope() {
    return scope(changed.columns().stream().map(Relation.Column::name).toList(), joined);
  }

  private Scope scope(List<String> hidden, List<Source> others) {
    Scope scope = new Scope(outer);
    Source aliased = new Source(target.alias(), changed, Source.Role.RETURNED_ALIAS);
    if (others.stream().anyMatch(source -> source.isNamed(target.table()))) {
      scope.add(aliased, List.of());
    } else {
      scope.add(new Source(target.table(), changed), List.of());
      if (!SqlNames.same(target.alias(), target.table())) {
        scope.addQualified(aliased);
      }
    }
    for (Source source : others) {
      List<String> merged = new ArrayList<>(hidden);
      source.relation().columns().stream()
          .filter(column -> !joinedSlots.contains(new Scope.Slot(source, column)))
          .forEach(column -> merged.add(column.name()));
      scope.add(new Source(source.alias(), source.relation(), Source.Role.RETURNED_JOIN), merged);
    }
    return scope;
  }

  Results bind(List<Output> outputs, Scope scope) throws StatementException, SQLException {
    List<Results.Item> items = new ArrayList<>();
    List<Relation.Column> columns = new ArrayList<>();
    boolean complete = true;
    for (Output output : outputs) {
      Expression node = output.expression();
      Scope own = node.form() == Form.STAR ? scopeOfStar(node) : scope;
      Results one =
          new ResultBinder(queries, own).bind(List.of(output), ResultBinder.Kind.LABELLED);
      items.addAll(one.items());
      columns.addAll(one.relation().columns());
      complete &= one.relation().complete();
    }
    return new Results(items, new Relation(columns, complete));
  }

  private Scope scopeOfStar(Expression star) {
    String table = star.qualifier();
    boolean hasJoined =
        table == null ? starHasJoined : joined.stream().anyMatch(each -> each.isNamed(table));
    Scope scope = scope(List.of(), hasJoined ? joined : List.of());
    if (hasJoined) {
      scope.listStars();
    }
    return scope;
  }

  /** Whether a result uses a joined table in a way that no held value can serve. */
  boolean needsJoinedTable(Bound part) {
    return (part.meaning() instanceof Reference name
            && name.source().role() == Source.Role.RETURNED_JOIN
            && (name.isOuter() || name.source().alias() == null))
        || (part.meaning() instanceof WholeRow row
            && joined.stream().anyMatch(source -> source.relation().equals(row.relation()))
            && joined.stream().anyMatch(source -> source.isNamed(row.alias())));
  }
}
