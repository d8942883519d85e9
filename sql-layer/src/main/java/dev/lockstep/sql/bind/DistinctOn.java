package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.NumberTypes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binds the keys of DISTINCT ON. Like a sort key, each may be the position or label of a result.
 */
record DistinctOn(QueryBinder queries, Select select, Results results, Scope scope) {
  List<Bound> keys() throws StatementException, SQLException {
    if (!select.distinctOn().isEmpty() && select.qualify() != null) {
      throw Refusal.unsupported("DISTINCT ON cannot be combined with QUALIFY; use a subquery");
    }
    List<Bound> keys = new ArrayList<>();
    for (Expression key : select.distinctOn()) {
      Bound result = resultFor(key.ungrouped());
      keys.add(result == null ? queries.values(List.of(key), scope).get(0) : result);
    }
    return keys;
  }

  private @Nullable Bound resultFor(Expression key) throws StatementException {
    List<Bound> values = results.values();
    if (key.form() == Form.NUMBER) {
      if (NumberTypes.parse(key.name()) instanceof Long position
          && position >= 1
          && position <= values.size()) {
        return values.get(position.intValue() - 1);
      }
      throw queries
          .expressions()
          .located(
              Refusal.of(
                  SqlState.UNDEFINED_COLUMN,
                  "position " + key.name() + " is not in the select list"),
              key.span());
    }
    int implied = ImpliedNames.indexOf(key, results);
    if (implied >= 0) {
      return values.get(implied);
    }
    Relation.Column named =
        key.form() == Form.COLUMN && key.qualifier() == null
            ? results.relation().column(key.name())
            : null;
    return named == null ? null : values.get(results.relation().columns().indexOf(named));
  }

  /**
   * Checks a SELECT against its sort keys. Only columns are compared, since expressions have many
   * spellings.
   */
  static void check(
      BoundSelect select, List<BoundQuery.SortKey> orderBy, ExpressionBinder expressions)
      throws StatementException {
    if (select.distinctOn().isEmpty()) {
      return;
    }
    BoundJoin.Inlined sets = select.from().sets();
    if (sets != null
        && select.distinctOn().stream()
            .noneMatch(key ->
                key.contains(part ->
                    part.meaning() instanceof Reference name
                        && name.source().isNamed(sets.alias())))) {
      // PostgreSQL may compute such a set after DISTINCT ON, and then keeps all its rows.
      throw Refusal.unsupported(
          "a function that returns rows cannot follow DISTINCT ON; call it in FROM or in an outer"
              + " query");
    } else if (orderBy.isEmpty()) {
      return;
    }
    Bound sorted = select.valueOf(orderBy.get(0));
    if (sorted.form() == Form.COLUMN
        && select.distinctOn().stream()
            .allMatch(
                key -> key.form() == Form.COLUMN && !SqlNames.same(key.name(), sorted.name()))) {
      throw expressions.located(
          Refusal.of(Refusal.SYNTAX, "ORDER BY must begin with the expressions of DISTINCT ON"),
          orderBy.get(0).node().operand(0).place());
    }
  }
}
