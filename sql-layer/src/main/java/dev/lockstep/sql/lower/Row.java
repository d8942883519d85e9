package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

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
            .mapToObj(i -> Operand.of("c" + i, result.type(i)))
            .toList();
    return new Row(
        new ArrayList<>(original),
        values ->
            IntStream.range(0, values.size())
                    .allMatch(i -> values.get(i).sql().equals(original.get(i).sql()))
                ? sql
                : queries.converted(query, sql, original, values));
  }

  String sql() throws StatementException {
    return writer.sql(values);
  }
}
