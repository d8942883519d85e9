package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A key of ORDER BY that is a column and sorts by its stored values, as an index does. */
record SortColumn(Bound column, Detail.Order order, boolean notNull) {
  /** Returns the keys of a query, or none unless all are such columns of the source. */
  static List<SortColumn> allOf(BoundQuery query, Source source, Context context)
      throws StatementException {
    List<SortColumn> keys = new ArrayList<>();
    for (BoundQuery.SortKey key : query.orderBy()) {
      Bound column = query.first().valueOf(key).ungrouped();
      if (!Conditions.isColumnOf(source, column)
          || key.node().contains(part -> part.form() == Form.COLLATE)
          || column.type().isWide()
          || context.sortKey(Operand.of(column.name(), column.type())) != null) {
        return List.of();
      }
      Detail.Order order = (Detail.Order) Objects.requireNonNull(key.node().detail());
      keys.add(new SortColumn(column, order, key.notNull()));
    }
    return keys;
  }

  String name() {
    return SqlNames.lower(column.name());
  }

  /** Whether the key sorts against the direction that it has in an index. */
  boolean reverses(TableIndex.Key indexed) {
    return order.descending() != indexed.descending();
  }

  /** Whether NULL goes to the other end than in an index. */
  boolean movesNulls() {
    return !notNull && hasNullsLast() != order.descending();
  }

  /** Returns the SQL that follows the column in ORDER BY. */
  String direction() {
    String nulls = hasNullsLast() ? " NULLS LAST" : " NULLS FIRST";
    return (order.descending() ? " DESC" : "") + (movesNulls() ? nulls : "");
  }

  private boolean hasNullsLast() {
    return order.nulls() == null ? !order.descending() : order.nulls() == Detail.Nulls.NULLS_LAST;
  }
}
