package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.SingleReals;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row whose values can be converted one by one: a list of expressions, or the columns of a query.
 *
 * @param values may be replaced before {@link #sql} is called
 */
record Row(List<Operand> values, Writer writer) {
  /** Writes the row with its present values. */
  interface Writer {
    String sql(List<Operand> values) throws StatementException;
  }

  /**
   * A query is converted in a SELECT around it, so that its own clauses see the original values.
   */
  static Row ofQuery(BoundQuery query, String sql, QueryLowering queries) {
    Relation result = query.result();
    List<Operand> original =
        IntStream.range(0, result.complete() ? result.columns().size() : 0)
            .mapToObj(i ->
                SingleReals.ofQuery(
                    Operand.ofColumn(null, "c" + i, result.type(i), wideColumnAt(query, i)),
                    result.columns().get(i)))
            .toList();
    return new Row(
        new ArrayList<>(original.stream().map(queries.context().longDecimals()::ofStored).toList()),
        values ->
            IntStream.range(0, values.size())
                    .allMatch(i -> values.get(i).sql().equals(original.get(i).sql()))
                ? sql
                : queries.converted(query, sql, original, values));
  }

  /** Returns the label of the wide table column that a query returns, whose digits all count. */
  private static @Nullable String wideColumnAt(BoundQuery query, int index) {
    List<Bound> values = query.first().results().values();
    Bound value = query.isCompound() || index >= values.size() ? null : values.get(index);
    return value != null && value.type().isWide() && StoredColumn.of(value) != null
        ? value.column()
        : null;
  }

  String sql() throws StatementException {
    return writer.sql(values);
  }
}
