package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import java.sql.SQLException;
import java.util.List;

/**
 * Binds the ORDER BY of a query. A key is an expression, or the position or label of a result.
 *
 * @param keepsRows whether each result row is a row of FROM, so that any column can be a key
 */
record OrderBinder(
    QueryBinder queries, List<Scope> scopes, Results first, Relation result, boolean keepsRows) {
  BoundQuery.SortKey bind(Expression key) throws StatementException, SQLException {
    Expression value = key.operand(0).bare();
    int index =
        value.form() == Form.COLUMN && value.qualifier() == null ? labelled(value.name()) : -1;
    BoundQuery.SortKey bound;
    if (index < 0) {
      bound = withoutLabel(key);
    } else if (keepsRows
        && queries.names().standard().sortsByColumn(key.operand(0), scopes.get(0))) {
      bound = byExpression(key);
    } else {
      bound = byLabel(key, value.name(), index);
    }
    if (bound.node().is(SqlType.Kind.PERIOD)) {
      TypeErrors.refuseInterval(bound.node().type());
    }
    return bound;
  }

  /** SQLite does not know an implied name, so the key becomes the result's position. */
  private BoundQuery.SortKey withoutLabel(Expression key) throws StatementException, SQLException {
    int index = result.complete() ? ImpliedNames.indexOf(key.operand(0).ungrouped(), first) : -1;
    if (index < 0) {
      return byExpression(key);
    }
    Scope scope = scopes.get(0);
    Reference name = new Reference(scope.results(), result.columns().get(index), false, false);
    return new BoundQuery.SortKey(queries.names().sortKey(key, name, scope), index, true, false);
  }

  private BoundQuery.SortKey byExpression(Expression key) throws StatementException, SQLException {
    Bound node = queries.expressions().root(key, scopeOf(key));
    if (node.operand(0).literal() instanceof Long position) {
      boolean exists = result.complete() && position > 0 && position <= result.columns().size();
      int index = exists ? position.intValue() - 1 : -1;
      return new BoundQuery.SortKey(node, index, false, result.isNotNull(index));
    }
    return new BoundQuery.SortKey(
        node, -1, false, scopes.size() == 1 && ResultBinder.isNotNull(node.operand(0)));
  }

  private BoundQuery.SortKey byLabel(Expression key, String name, int index)
      throws StatementException, SQLException {
    Scope scope = scopes.get(0);
    Relation.Column column = result.columns().get(index);
    boolean notNull =
        result.columns().stream()
            .filter(each -> SqlNames.same(each.name(), name))
            .allMatch(Relation.Column::notNull);
    Bound node =
        queries.names().sortKey(key, new Reference(scope.results(), column, notNull, false), scope);
    boolean isCollated = key.operand(0).ungrouped().form() == Form.COLLATE;
    return new BoundQuery.SortKey(
        node, isCollated ? -1 : index, !isCollated && isMisread(name, index), notNull);
  }

  /** Returns the index of the result with a label, or -1. An alias wins over other labels. */
  private int labelled(String name) {
    int found = -1;
    int index = 0;
    boolean isAmbiguous = false;
    List<Bound> values = first.values();
    for (Results.Item item : first.items()) {
      for (Bound value : item.values()) {
        if (SqlNames.same(name, result.columns().get(index).name())) {
          if (item.tree().alias() != null) {
            return index;
          }
          isAmbiguous |= found >= 0 && !item.isStar() && !haveSameSource(values.get(found), value);
          found = found < 0 ? index : found;
        }
        index++;
      }
    }
    return isAmbiguous ? -1 : found;
  }

  private static boolean haveSameSource(Bound one, Bound other) {
    return one.bare().meaning() instanceof Reference name
        && name.source().isColumn(other.bare(), one.bare().name());
  }

  /**
   * SQLite knows a label only if it is an alias or comes from a star. Otherwise it seeks a column.
   */
  private boolean isMisread(String name, int index) {
    int start = 0;
    for (Results.Item item : first.items()) {
      if (start == index && !item.isStar() && item.tree().alias() == null) {
        Scope scope = scopes.get(0);
        Scope.Slot slot = scope.slot(null, name);
        Bound value = item.values().get(0);
        return result.complete()
            && slot != null
            && value.meaning() instanceof Reference
            && (scope.isAmbiguous(null, name) || !slot.source().isColumn(value, name));
      }
      start += item.values().size();
    }
    return false;
  }

  /** Returns the first scope that has all columns of a key, which may refer to any SELECT. */
  private Scope scopeOf(Expression key) {
    for (Scope scope : scopes) {
      if (scopes.size() == 1
          || !key.contains(part ->
              part.form() == Form.COLUMN && scope.resolve(part.qualifier(), part.name()) == null)) {
        return scope;
      }
    }
    return scopes.get(0);
  }
}
